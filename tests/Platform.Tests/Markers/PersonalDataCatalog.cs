using static Actors.TestKit.StorageKind;

namespace Actors.TestKit;

/// <summary>Declares every table and grain state as personal or not. A test fails if one is missing.</summary>
/// <remarks>
/// A personal one also needs a handler that erases it, a retention rule, a marker in <c>MarkerScenario</c> and a row in
/// docs/operate/privacy.md.
/// </remarks>
public static class PersonalDataCatalog
{
    public static ImmutableArray<StorageDeclaration> Tables { get; } =
    [
        // Tallying
        new("tally_certificate", Blanked, "Name, other fields, QR text, note and import hashes of a ticket"),
        new("tally_attendee", Blanked, "Name, email address and ticket number for the attendee list"),
        new("tally_code_mail", Deleted, "Name and address of a ticket email"),
        new("tally_event", Blanked, "Scans, with the names of scanners and gates"),
        new("tally_entry", Blanked, "Check-ins, with the name of the gate"),
        new("tally_open_conflict", Blanked, "Conflicts, with the name of a scanner"),
        new("tally_walk_in", Blanked, "The name of the scanner that added a walk-in"),
        new("tally_reader_list", Blanked, "Names of scanners and gates"),
        new("tally_speed_warning", NotPlanted, "A scanner's name, only after a flood of scans"),
        new("tally_barcode", Pseudonymous, "Keyed hashes of barcodes"),
        new("tally_replacement", Pseudonymous, "Which ticket replaced which"),
        new("tally_stay", Pseudonymous, "Until when a ticket is inside a zone"),
        new("tally_contact", Pseudonymous, "When a scanner was last online"),
        new("tally_reader", Pseudonymous, "When a scanner last synchronised"),
        new("tally_recovery", Pseudonymous, "How many lost scans a scanner has sent again"),
        new("tally_campaign_list", NotPersonal, "Names of events"),
        new("tally_campaign_details", NotPersonal, "Dates and places of events"),
        new("tally_campaign_lifecycle", NotPersonal, "Stages of events"),
        new("tally_data_generation", NotPersonal, "A counter per event"),
        new("tally_import", NotPersonal, "How many rows the latest import has saved"),
        new("tally_letter", NotPersonal, "The template of ticket emails"),
        new("tally_attendee_cursor", NotPersonal, "Log positions"),
        // Printing
        new("print_member", Deleted, "Surname and numbers"),
        new("print_file", Deleted, "File name, PIN and owner"),
        new("print_chunk", Deleted, "Documents") { IsUsedOnlyOnPostgres = true },
        new("print_kept", Deleted, "Member ID and IP address of an upload"),
        new("print_limit", Deleted, "A member's monthly limit"),
        new("print_grant", Deleted, "Sheets given to a member"),
        new("print_printer", Deleted, "Surname and email address of a personal printer"),
        new("print_printer_job", Deleted, "Document name and user name"),
        new("print_mail_code", Deleted, "Email address and IP address"),
        new("print_fact", Blanked, "The member ID of a print"),
        new("print_file_expiry", Blanked, "The member ID of a PIN"),
        new("print_deleted_member", NotPlanted, "Surname and numbers, only while an erasure runs"),
        new("print_guest_file", NotPlanted, "Device hash and IP address of a guest, whom no request can name"),
        new("print_guest_setting", NotPersonal, "The limits of guest printing"),
        new("print_content", Pseudonymous, "Size and random name of a document"),
        new("print_badge", Pseudonymous, "Which ticket's badge was printed, until the ticket is erased"),
        new("print_badge_pairing", NotPersonal, "Which scanner prints badges at which terminal"),
        new("print_terminal", NotPersonal, "IDs of terminals"),
        new("print_terminal_printer", NotPersonal, "Abilities and faults of the terminals' printers"),
        // Meetings
        new("meeting", Deleted, "A meeting's name"),
        new("meeting_record", Deleted, "Search words, email address and user ID"),
        new("meeting_recording_deletion", Pseudonymous, "The GUID of a meeting whose recordings are being deleted"),
        new("webhook_conference", Deleted, "The name of a running meeting"),
        new("bbb_server", NotPersonal, "Settings of BigBlueButton servers"),
        // Notifications
        new("push_user", Deleted, "User ID and last activity"),
        new("push_subscriber", Deleted, "User ID and push endpoint"),
        new("push_group_member", Deleted, "A user's groups"),
        new("push_message", Deleted, "Text and recipient"),
        new("notification", Deleted, "A user's list of notifications"),
        new("push_delivery", Deleted, "Deliveries to a user's devices"),
        new("push_message_users", Blanked, "The recipients of a message to several users"),
        // Permits
        new("permit_case", Deleted, "Dossiers"),
        new("permit", Deleted, "Masked name, birth date and form fields"),
        new("permit_alert", Deleted, "Dossier key, comment and instructors"),
        new("permit_lookup", Deleted, "Dossier number and IP address of a check"),
        new("permit_report", Blanked, "Dossier keys"),
        new("permit_run", NotPersonal, "When jobs ran, and their errors"),
        new("permit_expired", Pseudonymous, "Hashes of dossier keys"),
        new("permit_source", NotPersonal, "The address and token of the dossier source, and the mapping of fields"),
        new("permit_source_cursor", NotPersonal, "Where the next synchronisation starts"),
        new("permit_removed_count", NotPersonal, "Counts by month, department and nationality"),
        // Staff
        new("staff_account", Deleted, "Name, email address and password hash"),
        new("staff_passkey", Deleted, "Name and public key of a passkey"),
        new("staff_link", Deleted, "An account's invitation and reset links"),
        new("staff_challenge", Deleted, "Name and email address while a passkey is added"),
        new("console_session", Deleted, "Name, IP address and browser"),
        new("api_token", NotPlanted, "The creator's name, which only the console records"),
        new("used_nonce", NotPersonal, "Random numbers from signed URLs"),
        new("used_login", NotPlanted, "User IDs, only with an identity provider"),
        // Shared
        new("mail", Blanked, "Recipient and content"),
        new("webhook_delivery", Deleted, "Events about tickets, members, meetings, users and dossiers"),
        new("audit_event", Blanked, "Staff names, IP addresses and targets of actions"),
        new("erasure", NotPlanted, "A record's ID and traces, only while an erasure runs"),
        new("webhook", NotPlanted, "The operator's contact address, which no request erases"),
        new("setting", NotPlanted, "Keys, and the staff member who last recorded a backup"),
        new("retention_period", NotPersonal, "Chosen periods"),
        new("retention_setting", NotPersonal, "Configured periods"),
        new("organisation_setting", NotPersonal, "The organisation's profile, logo, modules and mail server"),
        new("cluster_process", NotPersonal, "Heartbeats and settings of processes"),
        new("job_run", NotPersonal, "When jobs last ran"),
        new("lease", NotPersonal, "Which process leads a job"),
        new("log_head", NotPersonal, "Log positions"),
        new("webhook_cursor", NotPersonal, "Log positions"),
        new("probe", NotPersonal, "Test writes"),
        new("schemaversions", NotPersonal, "Applied migration scripts"),
        new("storage_epoch", NotPersonal, "When the database was restored or failed over"),
        new("storage_generation", NotPersonal, "The ID of a PostgreSQL database"),
        // Orleans
        new("grain_state", Blanked, "The grain states, which are declared one by one below"),
        new("reminder", Pseudonymous, "Keys of grains that have work pending"),
        new("orleansquery", NotPersonal, "SQL statements"),
        new("cluster", NotPersonal, "The version of the membership"),
        new("membership_copy", NotPersonal, "Addresses of silos"),
        new("silo", NotPersonal, "Addresses of silos"),
    ];

    public static ImmutableArray<StorageDeclaration> GrainStates { get; } =
    [
        // Tallying
        new("reader", Blanked, "Names of a scanner and its gate"),
        new("campaign", Blanked, "Names of gates"),
        new("campaign-zone-counts", NotPlanted, "Names of scanners and gates, saved only periodically"),
        new("attendee-intent", NotPlanted, "A ticket that is being replaced, and the new holder during a transfer"),
        new("bulk-scan-intent", Pseudonymous, "A running check-out or void"),
        new("entry-rules", NotPersonal, "Zones, ticket types and dates"),
        new("campaign-copy-intent", NotPersonal, "An event that is being copied"),
        // Printing
        new("print-file", Deleted, "File name and owner"),
        new("print-quota", Deleted, "The sheets reserved for a member"),
        new("terminal", Blanked, "File names and member IDs of queued jobs"),
        new("print-submission", NotPlanted, "The same, only while a job is being queued"),
        new("pairing", NotPlanted, "The staff member who confirmed a kiosk, for ten minutes"),
        new("qr-token", NotPersonal, "A terminal's ID"),
        // Meetings
        new("meeting", Blanked, "Names, parameters, metadata, personal links and attendance"),
        // Notifications
        new("user", Deleted, "User ID, devices and preferences"),
        new("push-statistics", NotPersonal, "Counts per push service"),
        // Permits
        new("schedule", NotPersonal, "When a schedule is due"),
    ];
}
