namespace Actors.Api.StaffConsole.Administration;

/// <summary>The phrases in which the console shows the actions of the audit log.</summary>
/// <remarks>Keep the pattern of a renamed action, because stored entries still have the old name.</remarks>
internal static class AuditPhrases
{
    public static readonly ImmutableArray<AuditPhrase> All =
    [
        // Signing in, the team and API keys.
        new(
            Translatable("Signed in"),
            "POST /console/sign-in",
            "POST /console/sign-in/*",
            "POST /console/sign-in/passkey/*",
            "GET /console/oidc/*",
            "POST /console/oidc/callback",
            "OpenID"
        ),
        new(Translatable("Signed out"), "POST /console/sign-out", "POST /console/oidc/backchannel-logout"),
        new(Translatable("Created the first account"), "POST /console/setup"),
        new(Translatable("Asked for a password reset"), "POST /console/forgot-password"),
        new(Translatable("Set a password"), "POST /console/link", "POST /console/account/password"),
        new(Translatable("Added a passkey"), "POST /console/account/passkeys"),
        new(Translatable("Changed their own account"), "/console/account"),
        new(Translatable("Entered a wrong password, key or code"), "guess"),
        new(
            Translatable("Viewed the team"),
            "Get /console/team",
            "List /console/team",
            "GET /api/staff",
            "GET /api/staff/*"
        ),
        new(Translatable("Invited a team member"), "Invite /console/team", "POST /api/staff"),
        new(Translatable("Created a sign-in link"), "IssueLink", "POST /api/staff/*/link"),
        new(Translatable("Changed roles"), "SetRoles", "PUT /api/staff/*/roles"),
        new(Translatable("Deactivated an account"), "Deactivate", "POST /api/staff/*/deactivate"),
        new(Translatable("Reactivated an account"), "Reactivate", "POST /api/staff/*/reactivate"),
        new(Translatable("Deleted an account"), "Delete /console/team", "DELETE /api/staff/*"),
        new(Translatable("Viewed sessions"), "List /console/tokens", "GET /api/sessions"),
        new(Translatable("Ended a session"), "End /console/team", "End /console/tokens", "DELETE /api/sessions/*"),
        new(Translatable("Created an API key"), "Create /console/tokens", "POST /api/tokens", "token create"),
        new(Translatable("Revoked an API key"), "Revoke /console/tokens", "DELETE /api/tokens/*", "token revoke"),
        // Settings and operations.
        new(Translatable("Changed the organisation’s details"), "SaveOrganisation", "PUT /api/organisation/profile"),
        new(
            Translatable("Changed the logo"),
            "SaveLogo",
            "RemoveLogo",
            "PUT /api/organisation/logo",
            "DELETE /api/organisation/logo"
        ),
        new(Translatable("Switched a module on or off"), "SwitchModule", "PUT /api/organisation/modules/*"),
        new(
            Translatable("Changed the mail server"),
            "SaveMailServer",
            "RemoveMailServer",
            "PUT /api/organisation/mail-server",
            "DELETE /api/organisation/mail-server"
        ),
        new(
            Translatable("Sent a test email"),
            "TestMailServer",
            "TestMail",
            "SendTestTicket",
            "POST /api/organisation/mail-server/test",
            "POST /api/settings/tests/mail",
            "POST /api/campaigns/*/mailing/test"
        ),
        new(Translatable("Tested notifications"), "TestPush", "CreateTestLink", "POST /api/settings/tests/push"),
        new(Translatable("Tested the proxy’s upload limit"), "POST /console/proxy-check/upload"),
        new(
            Translatable("Replaced a signing key"),
            "RotateUserTokenKey",
            "RotateKey",
            "POST /api/settings/secrets/user-token-key",
            "POST /api/campaigns/*/keys"
        ),
        new(Translatable("Recorded a backup"), "RecordBackup", "POST /api/status/backup", "backup"),
        new(Translatable("Restored a backup"), "restore"),
        new(Translatable("Removed a stopped process"), "ForgetProcess", "DELETE /api/status/processes/*"),
        new(Translatable("Hid the setup checklist"), "HideSetupChecklist"),
        new(Translatable("Added a webhook"), "Create /console/webhooks", "POST /api/webhooks"),
        new(Translatable("Changed a webhook"), "Update /console/webhooks", "PUT /api/webhooks/*"),
        new(Translatable("Enabled a webhook"), "Enable", "POST /api/webhooks/*/enable"),
        new(Translatable("Disabled a webhook"), "Disable", "POST /api/webhooks/*/disable"),
        new(Translatable("Replaced a webhook’s secret"), "ReplaceSecret", "POST /api/webhooks/*/secret"),
        new(Translatable("Tested a webhook"), "Test /console/webhooks", "POST /api/webhooks/*/test"),
        new(Translatable("Deleted a webhook"), "Delete /console/webhooks", "DELETE /api/webhooks/*"),
        new(Translatable("Viewed webhook deliveries"), "ListDeliveries", "GET /api/webhooks/*/deliveries"),
        new(
            Translatable("Resent a webhook delivery"),
            "Resend /console/webhooks",
            "POST /api/webhooks/*/deliveries/*/resend"
        ),
        new(Translatable("Skipped a webhook delivery"), "Skip", "POST /api/webhooks/*/deliveries/*/skip"),
        // Data protection.
        new(Translatable("Searched for personal data"), "FindPerson", "POST /api/privacy/search"),
        new(Translatable("Exported personal data"), "ExportPersonalData", "POST /api/privacy/export"),
        new(
            Translatable("Erased personal data"),
            "ErasePersonalData",
            "EraseAttendee",
            "POST /api/privacy/erasures",
            "POST /api/campaigns/*/certificates/*/erasure"
        ),
        new(Translatable("Checked an erasure"), "GetErasureStatus", "POST /api/privacy/erasures/status"),
        new(Translatable("Changed retention periods"), "ChangeRetention", "PUT /api/privacy/retention"),
        // Events.
        new(Translatable("Created an event"), "CreateCampaign", "POST /api/campaigns"),
        new(
            Translatable("Changed an event"),
            "SaveCampaign",
            "RestrictReaders",
            "SetCheckedOffline",
            "PUT /api/campaigns/*"
        ),
        new(Translatable("Added sample data"), "AddSampleEvent"),
        new(Translatable("Removed sample data"), "RemoveSampleEvent"),
        new(Translatable("Copied an event"), "CopyCampaign", "POST /api/campaigns/*/copy"),
        new(Translatable("Archived or restored an event"), "ArchiveCampaign", "PUT /api/campaigns/*/archive"),
        new(Translatable("Postponed anonymisation"), "PostponeAnonymisation", "PUT /api/campaigns/*/postponement"),
        new(Translatable("Anonymised an event"), "AnonymiseCampaign", "POST /api/campaigns/*/anonymise"),
        new(Translatable("Deleted an event"), "DeleteCampaign", "POST /api/campaigns/*/delete"),
        new(Translatable("Saved a zone"), "SaveZone", "PUT /api/campaigns/*/zones/*"),
        new(Translatable("Closed a zone"), "CloseZone"),
        new(Translatable("Reopened a zone"), "ReopenZone"),
        new(Translatable("Saved a ticket type"), "SaveTicketType", "PUT /api/campaigns/*/ticket-types/*"),
        new(Translatable("Deleted a ticket type"), "DeleteTicketType", "DELETE /api/campaigns/*/ticket-types/*"),
        new(Translatable("Applied preset entry rules"), "ApplyPreset", "POST /api/campaigns/*/presets/*"),
        new(Translatable("Viewed attendees"), "ListCertificates", "GET /api/campaigns/*/certificates"),
        new(Translatable("Searched for an attendee"), "SearchAtDesk", "POST /api/campaigns/*/desk/search"),
        new(
            Translatable("Viewed an attendee"),
            "GetAttendee",
            "GetCertificate",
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
        new(Translatable("Previewed an import"), "Preview"),
        new(
            Translatable("Imported attendees"),
            "ImportPeople",
            "Import /console/campaigns",
            "POST /api/campaigns/*/import",
            "POST /api/campaigns/*/certificates"
        ),
        new(
            Translatable("Saved a ticket"),
            "SaveCertificate",
            "POST /qrcode/*/save-certificate",
            "POST /qrcode/*/save-certificate/*"
        ),
        new(Translatable("Changed a ticket"), "ChangeTicket", "PATCH /api/campaigns/*/certificates/*"),
        new(Translatable("Changed the type of tickets"), "ChangeTicketTypes"),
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
        new(Translatable("Sent tickets"), "SendCodes", "ResendCodes", "ResendTickets", "POST /api/campaigns/*/mailing"),
        new(Translatable("Resent a ticket"), "ResendCode", "POST /api/campaigns/*/mails/*"),
        new(Translatable("Stopped sending tickets"), "StopMailing", "DELETE /api/campaigns/*/mailing"),
        new(Translatable("Changed the ticket email"), "SaveTicketMessage", "PUT /api/campaigns/*/mailing/message"),
        new(Translatable("Previewed the ticket email"), "POST /api/campaigns/*/mailing/preview"),
        new(Translatable("Viewed ticket emails"), "ListMails", "GET /api/campaigns/*/mails"),
        new(Translatable("Previewed badges"), "PreviewBadges"),
        new(Translatable("Downloaded badges"), "PrintCodes", "GET /api/campaigns/*/codes.pdf"),
        new(
            Translatable("Printed a badge"),
            "PrintBadge",
            "ReprintBadge",
            "POST /api/campaigns/*/certificates/*/badge",
            "POST /pointage/badge"
        ),
        new(
            Translatable("Changed a scanner’s badge printer"),
            "PairBadgePrinter",
            "UnpairBadgePrinter",
            "PUT /api/campaigns/*/readers/*/badge-printer",
            "DELETE /api/campaigns/*/readers/*/badge-printer"
        ),
        new(Translatable("Checked in an attendee"), "CheckIn", "POST /api/campaigns/*/certificates/*/check-in"),
        new(Translatable("Checked out an attendee"), "CheckOut", "POST /api/campaigns/*/certificates/*/check-out"),
        new(Translatable("Checked in attendees"), "CheckInAttendees"),
        new(
            Translatable("Checked out attendees"),
            "CheckOutAttendees",
            "CheckOutEverybody",
            "POST /api/campaigns/*/check-out"
        ),
        new(Translatable("Added a walk-in"), "POST /pointage/walk-ins"),
        new(Translatable("Viewed scans"), "ListLatestScans", "ReadEvents", "GET /api/campaigns/*/events"),
        new(Translatable("Undid a scan"), "UndoScan", "POST /api/campaigns/*/certificates/*/scans/*/undo"),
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
        // Printing. The log masks the segment after "/members/", so it is always a wildcard here.
        new(Translatable("Checked a member number"), "GET /print/is_union_member"),
        new(
            Translatable("Viewed members"),
            "SearchMembers",
            "ListMembers /console/print",
            "GET /api/print/members",
            "GET /api/print/members/*"
        ),
        new(Translatable("Added a member"), "AddMember", "POST /api/print/members"),
        new(Translatable("Imported members"), "PutMembers", "POST /print/is_union_member", "POST /api/print/members/*"),
        new(
            Translatable("Removed a member"),
            "RemoveMember",
            "DeleteMember",
            "DELETE /api/print/members/*",
            "DELETE /api/print/members/*/*"
        ),
        new(Translatable("Set a member’s monthly limit"), "SetMemberLimit", "PUT /api/print/members/*/*/limit"),
        new(Translatable("Adjusted a member’s quota"), "GrantSheets", "POST /api/print/members/*/*/grants"),
        new(
            Translatable("Revoked a member’s printer links"),
            "EndMemberPrinters",
            "DELETE /api/print/members/*/*/printers"
        ),
        new(Translatable("Changed guest printing"), "SaveGuestPrinting", "PUT /api/print/guests"),
        new(Translatable("Viewed print files"), "SearchFiles", "GET /api/print/desk/files"),
        new(Translatable("Viewed a file’s PIN"), "ShowPin", "POST /api/print/desk/files/*/pin"),
        new(Translatable("Refunded a print"), "RefundPrint", "PUT /api/print/desk/files/*/refunds/*"),
        new(
            Translatable("Cancelled a print"),
            "CancelJob",
            "CancelTerminalJob",
            "DELETE /api/print/desk/files/*/job",
            "DELETE /api/print/terminals/*/jobs/*"
        ),
        new(Translatable("Removed a file"), "RemoveFile", "DELETE /api/print/desk/files/*"),
        new(
            Translatable("Added a print terminal"),
            "CreateTerminal",
            "ConfirmPairing",
            "POST /api/print/terminals",
            "POST /api/print/terminals/pair"
        ),
        new(Translatable("Renamed a print terminal"), "RenameTerminal", "PATCH /api/print/terminals/*"),
        new(
            Translatable("Updated or restarted a print terminal"),
            "Command",
            "POST /api/print/terminals/*/commands",
            "POST /admin/*",
            "POST /print/admin/*"
        ),
        new(Translatable("Removed a print terminal"), "RemoveTerminal", "DELETE /api/print/terminals/*"),
        new(Translatable("Viewed print statistics"), "GetStatistics", "GET /api/print/statistics"),
        // Meetings.
        new(Translatable("Viewed meetings"), "List /console/meetings", "GET /api/meetings"),
        new(Translatable("Created a meeting"), "Create /console/meetings", "POST /bbb/*/meeting"),
        new(Translatable("Rescheduled a meeting"), "Reschedule", "POST /bbb/*/meeting/*/reschedule"),
        new(Translatable("Cancelled a meeting"), "CancelMeeting", "POST /bbb/*/meeting/*/cancel"),
        new(Translatable("Viewed a meeting’s recordings"), "ListRecordings", "GET /bbb/*/meeting/*/recordings"),
        new(Translatable("Deleted a recording"), "DeleteRecording", "DELETE /bbb/*/meeting/*/recordings/*"),
        new(Translatable("Confirmed that a removed server’s recordings are deleted"), "ConfirmRecordingsDeleted"),
        new(Translatable("Ended a meeting"), "End /console/meetings", "POST /bbb/*/meeting/*/end"),
        new(
            Translatable("Viewed a meeting’s participants"),
            "GetAttendance",
            "ListLinks",
            "GET /bbb/*/meeting/*/attendance",
            "GET /bbb/*/meeting/*/links"
        ),
        new(Translatable("Created a meeting link"), "AddLink", "POST /bbb/*/meeting/*/links"),
        new(Translatable("Revoked a meeting link"), "RevokeLink", "DELETE /bbb/*/meeting/*/links/*"),
        new(
            Translatable("Sent a meeting invitation"),
            "Invite /console/meetings",
            "POST /bbb/*/meeting/*/links/*/invitation"
        ),
        new(Translatable("Added a BigBlueButton server"), "Add /console/meetings", "PUT /api/meetings/servers/*"),
        new(
            Translatable("Changed a BigBlueButton server"),
            "Change /console/meetings",
            "PATCH /api/meetings/servers/*"
        ),
        new(
            Translatable("Removed a BigBlueButton server"),
            "Remove /console/meetings",
            "DELETE /api/meetings/servers/*"
        ),
        new(
            Translatable("Tested a BigBlueButton server"),
            "Test /console/meetings",
            "TestBbb",
            "POST /api/meetings/servers/*/test",
            "POST /api/settings/tests/bbb"
        ),
        // Notifications.
        new(Translatable("Sent a notification"), "Send", "POST /api/notifications", "POST /api/notification/add"),
        new(
            Translatable("Viewed notifications"),
            "ListMessages",
            "GetMessage",
            "ListReceived",
            "GET /api/push/messages",
            "GET /api/push/messages/*",
            "GET /api/push/users/*/messages"
        ),
        new(
            Translatable("Viewed notification recipients"),
            "ListRecipients",
            "ListUsers",
            "GetUser",
            "ListMembers",
            "ListGroup",
            "GET /api/push/messages/*/recipients",
            "GET /api/push/users",
            "GET /api/push/users/*",
            "GET /api/push/groups/*",
            "GET /api/groups/*/members"
        ),
        new(
            Translatable("Changed a notification group"),
            "ReplaceGroup",
            "AddToGroup",
            "RemoveFromGroup",
            "POST /api/groups/*/members",
            "PUT /api/groups/*/members",
            "DELETE /api/groups/*/members"
        ),
        new(Translatable("Gave a user access to notifications"), "CreateUserToken", "POST /api/users/*/tokens"),
        // Work permits.
        new(
            Translatable("Viewed dossiers"),
            "GetDossier",
            "ListFaulty",
            "SearchFaulty",
            "GET /api/dossiers",
            "GET /api/dossiers/*"
        ),
        new(Translatable("Saved a dossier"), "SaveDossier", "PUT /api/dossiers/*"),
        new(Translatable("Imported dossiers"), "Import /console/permits", "POST /api/dossiers/import"),
        new(Translatable("Deleted a dossier"), "DeleteDossier", "DELETE /api/dossiers/*"),
        new(Translatable("Issued a permit’s QR code"), "Issue", "POST /api/dossiers/*/certificate"),
        new(
            Translatable("Viewed alerts"),
            "ListAlerts",
            "SearchAlerts",
            "OpenAlerts",
            "GET /api/alerts",
            "GET /api/alerts/search",
            "GET /api/20190501/alerts/download"
        ),
        new(Translatable("Updated an alert"), "ChangeAlert", "PATCH /api/alerts/*/*"),
        new(Translatable("Deleted all alerts"), "DeleteAlerts", "DELETE /api/20190501/alerts"),
        new(
            Translatable("Downloaded a monthly report"),
            "GetReport",
            "GET /api/20190501/monthly-reports/*/*/*/download"
        ),
        new(Translatable("Changed the dossier source or its fields"), "SaveDossierSource"),
        new(Translatable("Tested the dossier source"), "TestDossierSource"),
        new(Translatable("Deleted dossiers from an earlier source"), "DeleteEarlierDossiers"),
        new(Translatable("Viewed permit checks"), "ListChecks", "GET /api/permits/checks"),
        new(
            Translatable("Ran a scheduled task"),
            "RunSchedule",
            "POST /api/schedules/*/run",
            "POST /api/20190501/alerts/sync-all",
            "POST /api/20190501/monthly-reports/sync-all"
        ),
        // Summary rows name a console action without its page.
        new(Translatable("Viewed a list"), "List"),
    ];
}
