using Actors.Api.StaffConsole.Administration;

namespace Actors.Api.StaffConsole.Tallying;

/// <summary>The phrases in which the console shows the audited actions for events and check-in.</summary>
internal static class TallyingAuditPhrases
{
    public static IReadOnlyList<AuditPhrase> All { get; } =
    [
        new(Translatable("Created an event"), "CreateCampaign", "POST /api/campaigns"),
        new(
            Translatable("Changed an event"),
            "SaveCampaign",
            "RestrictReaders",
            "SetCheckedOffline",
            "PUT /api/campaigns/*"
        ),
        new(Translatable("Moved an event"), "MoveEvent", "POST /api/campaigns/*/move"),
        new(Translatable("Previewed new dates"), "POST /api/campaigns/*/move/preview"),
        new(Translatable("Saved the sign-up settings"), "SaveSignUpSettings", "PUT /api/campaigns/*/sign-up"),
        new(Translatable("Previewed sign-up settings"), "POST /api/campaigns/*/sign-up/preview"),
        new(Translatable("Unpublished a sign-up page"), "UnpublishSignUp"),
        new(Translatable("Switched certificates of attendance on or off"), "AllowAttendanceCertificates"),
        new(Translatable("Viewed sign-ups"), "ListSignUps", "GET /api/campaigns/*/sign-ups"),
        new(Translatable("Cleared the list of lost tickets"), "ClearLostTickets"),
        new(
            Translatable("Viewed lost tickets"),
            "ListLostTickets",
            "ExportLostTickets",
            "GET /api/lost-tickets",
            "GET /api/lost-tickets.csv"
        ),
        new(
            Translatable("Gave a place to a waiting person"),
            "GivePlace",
            "POST /api/campaigns/*/sign-ups/*/give-place"
        ),
        new(Translatable("Removed a sign-up"), "RemoveSignUp", "DELETE /api/campaigns/*/sign-ups/*"),
        new(Translatable("Copied an event"), "CopyCampaign", "POST /api/campaigns/*/copy"),
        new(Translatable("Archived or restored an event"), "ArchiveCampaign", "PUT /api/campaigns/*/archive"),
        new(Translatable("Postponed anonymisation"), "PostponeAnonymisation", "PUT /api/campaigns/*/postponement"),
        new(Translatable("Anonymised an event"), "AnonymiseCampaign", "POST /api/campaigns/*/anonymise"),
        new(
            Translatable("Deleted an event"),
            "DeleteCampaign",
            "DELETE /api/campaigns/*",
            "POST /api/campaigns/*/delete"
        ),
        new(Translatable("Entered a shop’s set-up code"), "SetShopDevice", "PUT /api/campaigns/*/shop/device"),
        new(Translatable("Previewed a shop’s tickets"), "POST /api/campaigns/*/shop/preview"),
        new(Translatable("Connected a ticket shop"), "ConnectShop", "PUT /api/campaigns/*/shop"),
        new(Translatable("Synchronised a ticket shop"), "SynchroniseShop", "POST /api/campaigns/*/shop/sync"),
        new(Translatable("Disconnected a ticket shop"), "DisconnectShop", "DELETE /api/campaigns/*/shop"),
        new(Translatable("Added sessions to an event"), "AddSessions", "POST /api/campaigns/*/sessions"),
        new(Translatable("Extended a series of sessions"), "ExtendSeries", "POST /api/campaigns/*/series/*/extend"),
        new(Translatable("Changed a session of an event"), "ChangeSession", "PATCH /api/campaigns/*/sessions/*"),
        new(
            Translatable("Deleted unused sessions"),
            "DeleteSession",
            "DeleteUnusedSessions",
            "DELETE /api/campaigns/*/sessions/*",
            "POST /api/campaigns/*/sessions/delete"
        ),
        new(Translatable("Called off a session"), "CallOffSession", "POST /api/campaigns/*/sessions/*/call-off"),
        new(Translatable("Called off an event"), "CallOffEvent", "POST /api/campaigns/*/call-off"),
        new(Translatable("Told the waiting list of a move"), "TellWaitingList", "POST /api/campaigns/*/move/notice"),
        new(Translatable("Saved a zone"), "SaveZone", "PUT /api/campaigns/*/zones/*"),
        new(Translatable("Closed a zone"), "CloseZone", "POST /api/campaigns/*/zones/*/close"),
        new(Translatable("Reopened a zone"), "ReopenZone", "POST /api/campaigns/*/zones/*/reopen"),
        new(Translatable("Saved a ticket type"), "SaveTicketType", "PUT /api/campaigns/*/ticket-types/*"),
        new(Translatable("Deleted a ticket type"), "DeleteTicketType", "DELETE /api/campaigns/*/ticket-types/*"),
        new(Translatable("Chose the days of ticket types"), "SetTypeDays"),
        new(Translatable("Applied preset entry rules"), "ApplyPreset", "POST /api/campaigns/*/presets/*"),
        new(Translatable("Saved a booking"), "SaveBooking", "POST /api/campaigns/*/bookings"),
        new(
            Translatable("Viewed a booking"),
            "FindBooking",
            "ListBookingAtDesk",
            "GET /api/campaigns/*/bookings/*",
            "GET /api/campaigns/*/desk/bookings/*"
        ),
        new(Translatable("Viewed attendees"), "ListCertificates", "GET /api/campaigns/*/certificates"),
        new(Translatable("Searched for an attendee"), "SearchAtDesk", "POST /api/campaigns/*/desk/search"),
        new(
            Translatable("Viewed an attendee"),
            "GetAttendee",
            "GetCertificate",
            "GetValidTicket",
            "CheckAdmission",
            "GET /api/campaigns/*/certificates/*",
            "GET /api/campaigns/*/certificates/*/*",
            "GET /qrcode/*/get-certificate/*",
            "GET /qrcode/*/get-qrcode/*"
        ),
        new(
            Translatable("Exported attendees"),
            "ExportAttendance",
            "GET /api/campaigns/*/attendance.csv",
            "GET /api/campaigns/*/attendance.xlsx"
        ),
        new(Translatable("Viewed an attendance list"), "ListRoll", "GET /api/campaigns/*/zones/*/roll"),
        new(Translatable("Exported an attendance list"), "ExportRoll", "GET /api/campaigns/*/zones/*/roll.pdf"),
        new(Translatable("Previewed an import"), "Preview", "POST /api/campaigns/*/import/refused.xlsx"),
        new(
            Translatable("Imported attendees"),
            "ImportPeople",
            "Import /console/campaigns",
            "POST /api/campaigns/*/import",
            "POST /api/campaigns/*/certificates/batch"
        ),
        new(
            Translatable("Saved a ticket"),
            "SaveCertificate",
            "POST /api/campaigns/*/certificates",
            "PUT /api/campaigns/*/certificates/*",
            "POST /qrcode/*/save-certificate",
            "POST /qrcode/*/save-certificate/*"
        ),
        new(Translatable("Changed a ticket"), "ChangeTicket", "PATCH /api/campaigns/*/certificates/*"),
        new(
            Translatable("Topped up or renewed a pass"),
            "ExtendPass",
            "PUT /api/campaigns/*/certificates/*/pass/extensions/*"
        ),
        new(
            Translatable("Took back a top-up or renewal"),
            "UndoPassExtension",
            "POST /api/campaigns/*/certificates/*/pass/extensions/*/undo"
        ),
        new(
            Translatable("Gave tickets an end date"),
            "ApplyPeriod",
            "POST /api/campaigns/*/ticket-types/*/apply-period"
        ),
        new(Translatable("Issued a pass"), "IssuePass", "POST /api/campaigns/*/desk/members"),
        new(Translatable("Emailed a new ticket"), "SendNewTicket"),
        new(Translatable("Changed the type of tickets"), "ChangeTicketTypes"),
        new(Translatable("Changed the session of tickets"), "ChangeTicketSessions"),
        new(Translatable("Previewed the undo of an import"), "PreviewUndo"),
        new(Translatable("Undid an import"), "UndoImport", "POST /api/campaigns/*/imports/*/undo"),
        new(Translatable("Changed the validity of tickets"), "ChangeTicketValidities"),
        new(Translatable("Revoked tickets"), "RevokeTickets", "POST /api/campaigns/*/certificates/revoke"),
        new(Translatable("Deleted attendees"), "DeleteTickets", "POST /api/campaigns/*/certificates/delete"),
        new(Translatable("Blocked tickets"), "BlockTickets"),
        new(Translatable("Unblocked tickets"), "UnblockTickets"),
        new(Translatable("Replaced a ticket"), "ReplaceCertificate", "POST /api/campaigns/*/certificates/*/replace"),
        new(
            Translatable("Transferred a ticket"),
            "TransferCertificate",
            "POST /api/campaigns/*/certificates/*/transfer"
        ),
        new(
            Translatable("Revoked a ticket"),
            "Revoke /console/campaigns",
            "POST /api/campaigns/*/certificates/*/revoke"
        ),
        new(
            Translatable("Sent tickets"),
            "SendCodes",
            "ResendCodes",
            "ResendTickets",
            "POST /api/campaigns/*/mailing",
            "POST /api/campaigns/*/mailing/resend"
        ),
        new(Translatable("Sent updated tickets"), "SendOutdated", "POST /api/campaigns/*/mailing/outdated"),
        new(Translatable("Resent a ticket"), "ResendCode", "POST /api/campaigns/*/mails/*"),
        new(Translatable("Stopped sending tickets"), "StopMailing", "DELETE /api/campaigns/*/mailing"),
        new(Translatable("Changed the ticket email"), "SaveTicketMessage", "PUT /api/campaigns/*/mailing/message"),
        new(Translatable("Previewed the ticket email"), "POST /api/campaigns/*/mailing/preview"),
        new(Translatable("Viewed ticket emails"), "ListMails", "GET /api/campaigns/*/mails"),
        new(Translatable("Previewed badges"), "PreviewBadges"),
        new(Translatable("Downloaded badges"), "PrintCodes", "GET /api/campaigns/*/codes.pdf"),
        new(Translatable("Checked in an attendee"), "CheckIn", "POST /api/campaigns/*/certificates/*/check-in"),
        new(Translatable("Checked out an attendee"), "CheckOut", "POST /api/campaigns/*/certificates/*/check-out"),
        new(Translatable("Checked in attendees"), "CheckInAttendees"),
        new(
            Translatable("Checked out attendees"),
            "CheckOutAttendees",
            "CheckOutEverybody",
            "POST /api/campaigns/*/check-out"
        ),
        new(Translatable("Added or cancelled a walk-in"), "POST /pointage/walk-ins"),
        new(
            Translatable("Viewed scans"),
            "ListLatestScans",
            "ReadEvents",
            "GET /api/campaigns/*/events",
            "GET /api/campaigns/*/latest-scans"
        ),
        new(Translatable("Undid a scan"), "UndoScan", "POST /api/campaigns/*/certificates/*/scans/*/undo"),
        new(
            Translatable("Voided the scans before the event"),
            "VoidEarlyScans",
            "POST /api/campaigns/*/early-scans/void"
        ),
        new(Translatable("Voided a scanner’s scans"), "VoidScans", "POST /api/campaigns/*/readers/*/void"),
        new(
            Translatable("Viewed conflicts"),
            "ListOpenConflicts",
            "ReadConflicts",
            "GET /api/campaigns/*/conflicts",
            "GET /api/campaigns/*/conflicts/open"
        ),
        new(Translatable("Resolved a conflict"), "ResolveConflict", "POST /api/campaigns/*/conflicts/*/resolve"),
        new(
            Translatable("Added a scanner"),
            "AddReader",
            "POST /api/campaigns/*/readers",
            "POST /qrcode/*/save-reader"
        ),
        new(
            Translatable("Saved a scanner"),
            "SaveReader",
            "UpdateReader",
            "PATCH /api/campaigns/*/readers/*",
            "PUT /api/campaigns/*/readers/*",
            "POST /qrcode/*/save-reader/*"
        ),
        new(
            Translatable("Viewed a scanner’s link"),
            "GetReaderLink",
            "GET /api/campaigns/*/readers/*/link",
            "GET /qrcode/*/get-reader/*"
        ),
        new(Translatable("Closed a scanner"), "EndReader", "POST /api/campaigns/*/readers/*/end"),
        new(Translatable("Reopened a scanner"), "ReopenReader", "POST /api/campaigns/*/readers/*/reopen"),
        new(Translatable("Replaced a scanner"), "ReplaceReader", "POST /api/campaigns/*/readers/*/replace"),
        new(
            Translatable("Dismissed a scanner warning"),
            "DismissSpeedWarning",
            "DELETE /api/campaigns/*/readers/*/speed-warning"
        ),
        new(
            Translatable("Dismissed a readiness warning"),
            "DismissFinding",
            "PUT /api/campaigns/*/readiness/*/dismissal"
        ),
        new(
            Translatable("Restored a readiness warning"),
            "RestoreFinding",
            "DELETE /api/campaigns/*/readiness/*/dismissal"
        ),
        new(Translatable("Downloaded attendees to a scanner"), "GET /pointage/certificates", "GET /pointage/snapshot"),
        new(
            Translatable("Looked up a ticket on a scanner"),
            "GET /pointage/code/*",
            "POST /pointage/barcode",
            "SearchOnReader",
            "POST /pointage/search",
            "GET /qrcode/*/read-metadata/*",
            "read metadata"
        ),
        new(
            Translatable("Sent a test email"),
            "SendTestTicket",
            "TestAttendeeMessage",
            "POST /api/campaigns/*/mailing/test",
            "POST /api/campaigns/*/messages/test"
        ),
        new(Translatable("Wrote to attendees"), "WriteToAttendees", "PUT /api/campaigns/*/messages/*"),
        new(Translatable("Previewed a message"), "POST /api/campaigns/*/messages/preview"),
        new(Translatable("Stopped a message"), "StopAttendeeMessage", "POST /api/campaigns/*/messages/*/stop"),
        new(Translatable("Resumed a message"), "ResumeAttendeeMessage", "POST /api/campaigns/*/messages/*/resume"),
        new(Translatable("Viewed failed emails"), "ListMessageFailures", "GET /api/campaigns/*/messages/*/failures"),
        new(Translatable("Replaced a signing key"), "RotateKey", "POST /api/campaigns/*/keys"),
        new(Translatable("Erased personal data"), "EraseAttendee", "POST /api/campaigns/*/certificates/*/erasure"),
    ];

    public static IReadOnlyList<AuditTerm> Terms { get; } =
    [
        new($"{AuditTerm.Number} tickets$", count => TranslatablePlural("{count} ticket", "{count} tickets", count)),
        new("(?<=^reader .+ )since the beginning$", _ => TranslatableIn("audit subject", "since the beginning")),
        new("(?<=^reader .+ )since(?= [0-9])", _ => TranslatableIn("audit subject", "since")),
        new("(?<=^|^[a-z0-9-]+ )reader(?= [0-9a-f]{8})", _ => TranslatableIn("audit subject", "scanner")),
        new("(?<=^[a-z0-9-]+ )archived$", _ => TranslatableIn("audit subject", "archived")),
        new("(?<=^[a-z0-9-]+ )unarchived$", _ => TranslatableIn("audit subject", "unarchived")),
    ];
}
