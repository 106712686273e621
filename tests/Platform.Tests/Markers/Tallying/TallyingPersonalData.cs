using static Actors.ApiKit.StorageKind;

namespace Actors.ApiKit;

internal sealed class TallyingPersonalData : ModulePersonalData
{
    public override string[] WebhookEvents => [WebhookEventTypes.FirstEntry, WebhookEventTypes.Conflict];

    public override StorageDeclaration[] Tables =>
        [
            new("tally_certificate", Blanked, "Name, other fields, QR text, note and import hashes of a ticket"),
            new("tally_attendee", Blanked, "Name, email address and ticket number for the attendee list"),
            new("tally_outbox", Deleted, "Name and address of a ticket email or a message"),
            new("tally_message", Deleted, "What staff wrote to attendees"),
            new("tally_sign_up", Deleted, "Name, address and answers of a sign-up"),
            new("tally_pass_reminder", NotPlanted, "A holder's address and reminders, only after a daily run"),
            new("tally_lost_ticket", NotPlanted, "Name and address of a ticket, only after a restore"),
            new("tally_series", NotPersonal, "The rules of series of sessions"),
            new("tally_session", NotPersonal, "The times and places of sessions"),
            new("tally_session_run", NotPersonal, "When a session was running before it was changed"),
            new("tally_dismissed_finding", NotPersonal, "The codes and hashes of accepted readiness findings"),
            new("tally_sign_up_page", NotPersonal, "The settings of sign-up"),
            new("tally_event", Blanked, "Scans, with the names of scanners and gates"),
            new("tally_entry", Blanked, "Check-ins, with the name of the gate"),
            new("tally_open_conflict", Blanked, "Conflicts, with the name of a scanner"),
            new("tally_walk_in", Blanked, "The name of the scanner that added a walk-in"),
            new("tally_reader_list", Blanked, "Names of scanners and gates"),
            new("tally_speed_warning", NotPlanted, "A scanner's name, only after a flood of scans"),
            new("tally_mailbox_quota", Pseudonymous, "Hashes of the addresses that a form wrote to, for one day"),
            new("tally_barcode", Pseudonymous, "Keyed hashes of barcodes"),
            new(
                "tally_import_journal",
                Pseudonymous,
                "The latest import, and a keyed hash of an unfinished one's file"
            ),
            new("tally_shop", NotPersonal, "Which event of a shop an event follows"),
            new("tally_shop_ticket", Pseudonymous, "A shop's ticket IDs, and keyed hashes of what it last said"),
            new("tally_shop_problem", Pseudonymous, "The codes of orders that could not be applied"),
            new("tally_bulk_action", NotPersonal, "What a bulk action does, and when it was requested"),
            new("tally_bulk_batch", Pseudonymous, "The tickets of a bulk action, and their results"),
            new("tally_import_batch", Pseudonymous, "Which tickets the latest import added"),
            new("tally_shop_scan", Pseudonymous, "Which scans a ticket shop has received"),
            new("tally_tick", Pseudonymous, "Which dates staff have ticked for a ticket's holder"),
            new("tally_arrival", Pseudonymous, "Which check-ins and ticks of a ticket the totals have counted"),
            new("tally_arrival_total", NotPersonal, "Check-ins and ticks by day, zone and ticket type"),
            new("tally_visitor_count", NotPersonal, "The distinct visitors of days, months and years"),
            new("tally_date_figure", NotPersonal, "How many people were expected and arrived on a date"),
            new("tally_stay", Pseudonymous, "Until when a ticket is inside a zone"),
            new("tally_contact", Pseudonymous, "When a scanner was last online"),
            new("tally_reader", Pseudonymous, "When a scanner last synchronised"),
            new("tally_recovery", Pseudonymous, "How many lost scans a scanner has sent again"),
            new("tally_campaign_list", NotPersonal, "Names of events"),
            new("tally_campaign_details", NotPersonal, "Dates and places of events"),
            new("tally_campaign_lifecycle", NotPersonal, "Stages of events"),
            new("tally_data_generation", NotPersonal, "A counter per event"),
            new("tally_import", NotPersonal, "How many rows the latest import has saved"),
            new("tally_pass_reminder_setting", NotPersonal, "Whether reminders are sent, and their text"),
            new("tally_letter", NotPersonal, "The template of ticket emails"),
            new("tally_attendee_cursor", NotPersonal, "Log positions"),
        ];

    public override StorageDeclaration[] GrainStates =>
        [
            new("reader", Blanked, "Names of a scanner and its gate"),
            new("campaign", Blanked, "Names of gates"),
            new("campaign-zone-counts", NotPlanted, "Names of scanners and gates, saved only periodically"),
            new("attendee-intent", NotPlanted, "A ticket that is being replaced, and the new holder during a transfer"),
            new("bulk-action-intent", NotPersonal, "The number of attempts of a running bulk action"),
            new("bulk-scan-intent", Pseudonymous, "A running check-out or void"),
            new("shop", NotPersonal, "The token, list and cursors of a connection to a shop"),
            new("entry-rules", NotPersonal, "Zones, ticket types and dates"),
            new("event-schedule-intent", NotPersonal, "The public notice of an event that is being called off"),
            new("event-move-intent", NotPersonal, "The former rules and the new dates of an event that is being moved"),
            new("campaign-copy-intent", NotPersonal, "An event that is being copied"),
        ];
}
