using static Actors.ApiKit.StorageKind;

namespace Actors.ApiKit;

internal sealed class PrintingPersonalData : ModulePersonalData
{
    public override string[] WebhookEvents => [WebhookEventTypes.Printed];

    public override StorageDeclaration[] Tables =>
        [
            new("print_member", Deleted, "Surname and numbers"),
            new("print_import_change", Deleted, "Surname, numbers and terms before and after an import"),
            new("print_import", NotPersonal, "Time and size of an import"),
            new("print_file", Deleted, "File name, PIN and owner"),
            new("print_chunk", Deleted, "Documents") { IsUsedOnlyOnPostgres = true },
            new("print_kept", Deleted, "Member ID and IP address of an upload"),
            new("print_limit", Deleted, "A member's limits, group and last day"),
            new("print_group", NotPersonal, "The names and limits of groups"),
            new("print_grant", Deleted, "Sheets given to a member"),
            new("print_refund_request", Deleted, "A member's requests for refunds"),
            new("print_printer", Deleted, "Surname and email address of a personal printer"),
            new("print_printer_job", Deleted, "Document name and user name"),
            new("print_mail_code", Deleted, "Email address and IP address"),
            new("print_fact", Blanked, "The member ID of a print"),
            new("print_file_expiry", Blanked, "The member ID of a PIN"),
            new("print_deleted_member", NotPlanted, "Surname and numbers, only while an erasure runs"),
            new("print_guest_file", NotPlanted, "Device hash and IP address of a guest, whom no request can name"),
            new("print_guest_setting", NotPersonal, "The limits of guest printing"),
            new("print_general_limit", NotPersonal, "The limits of all members"),
            new("print_mailbox", NotPersonal, "Where Actors began to read the print mailbox"),
            new("print_release", Pseudonymous, "The sheets released for a file, by its random ID"),
            new("print_content", Pseudonymous, "Size and random name of a document"),
            new("print_badge", Pseudonymous, "Which ticket's badge was printed, until the ticket is erased"),
            new("print_badge_pairing", NotPersonal, "Which scanner prints badges at which terminal"),
            new("print_terminal", NotPersonal, "IDs of terminals"),
            new("print_terminal_printer", NotPersonal, "Abilities and faults of the terminals' printers"),
        ];

    public override StorageDeclaration[] GrainStates =>
        [
            new("print-file", Deleted, "File name and owner"),
            new("terminal", Blanked, "File names and member IDs of queued jobs"),
            new("pairing", NotPlanted, "The staff member who confirmed a kiosk, for ten minutes"),
            new("member-undo-intent", NotPersonal, "The size of an import that is being undone"),
            new("qr-token", NotPersonal, "A terminal's ID"),
        ];
}
