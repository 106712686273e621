using static Actors.ApiKit.StorageKind;

namespace Actors.ApiKit;

internal sealed class PermitsPersonalData : ModulePersonalData
{
    public override string[] WebhookEvents => [WebhookEventTypes.AlertOpened];

    public override StorageDeclaration[] Tables =>
        [
            new("permit_case", Deleted, "Dossiers"),
            new("permit", Deleted, "Name, birth date and form fields"),
            new("permit_earlier_term", Pseudonymous, "The key and dates of a permit, deleted with it"),
            new("permit_merged", Pseudonymous, "The keys of a permit's separately issued terms, deleted with it"),
            new("permit_alert", Deleted, "Dossier key, comment and instructors"),
            new("permit_lookup", Deleted, "Dossier number and IP address of a check"),
            new("permit_failed_mail", NotPlanted, "The key of a dossier whose alert could not be emailed"),
            new("permit_report", Blanked, "Dossier keys"),
            new("permit_reminder", Deleted, "The holder's address, and when a reminder was sent"),
            new("permit_reminder_setting", NotPersonal, "Whether reminders are sent, and their text"),
            new("permit_unfinished_import", NotPersonal, "The time and size of an import that has not finished"),
            new("permit_run", NotPersonal, "When jobs ran, and their errors"),
            new("permit_expired", Pseudonymous, "Hashes of dossier keys"),
            new("permit_source", NotPersonal, "The address and token of the dossier source, and the mapping of fields"),
            new("permit_source_cursor", NotPersonal, "Where the next synchronisation starts"),
            new("permit_source_reading", Pseudonymous, "The numbers of the dossiers that a source fails to return"),
        ];

    public override StorageDeclaration[] GrainStates =>
        [
            new("schedule", NotPersonal, "When a schedule is due"),
            new("permit-undo-intent", NotPersonal, "The size of an import that is being undone"),
        ];
}
