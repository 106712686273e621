namespace Actors.Api.StaffConsole.Administration;

/// <summary>The phrases in which the console shows the platform's audited actions.</summary>
internal static class AuditPhrases
{
    public static IReadOnlyList<AuditPhrase> Platform { get; } =
    [
        new(Translatable("Added sample data"), "AddSampleData", "PUT /api/sample-data"),
        new(Translatable("Removed sample data"), "RemoveSampleData", "DELETE /api/sample-data"),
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
        new(
            Translatable("Changed the public address"),
            "SavePublicAddress",
            "RemovePublicAddress",
            "PUT /api/organisation/public-address",
            "DELETE /api/organisation/public-address"
        ),
        new(Translatable("Switched a module on or off"), "SwitchModule", "PUT /api/organisation/modules/*"),
        new(
            Translatable("Changed the mail server"),
            "SaveMailServer",
            "RemoveMailServer",
            "PUT /api/organisation/mail-server",
            "DELETE /api/organisation/mail-server"
        ),
        new(Translatable("Resumed sending emails"), "ResumeMail", "POST /api/organisation/mail-server/resume"),
        new(
            Translatable("Sent a test email"),
            "TestMailServer",
            "TestMail",
            "POST /api/organisation/mail-server/test",
            "POST /api/settings/tests/mail"
        ),
        new(Translatable("Tested the proxy’s upload limit"), "POST /console/proxy-check/upload"),
        new(Translatable("Recorded a backup"), "RecordBackup", "POST /api/status/backup", "backup"),
        new(Translatable("Made a backup"), "MakeBackup"),
        new(Translatable("Downloaded a backup"), "GET /console/backups/*"),
        new(Translatable("Confirmed the date"), "ConfirmDate", "POST /api/status/confirm-date"),
        new(Translatable("Restored a backup"), "restore"),
        new(Translatable("Confirmed a loss of data"), "ConfirmLoss", "POST /api/status/losses/*/confirm"),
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
        new(
            Translatable("Exported personal data"),
            "ExportPersonalData",
            "POST /api/privacy/export",
            "POST /api/privacy/export.html"
        ),
        new(Translatable("Erased personal data"), "ErasePersonalData", "POST /api/privacy/erasures"),
        new(Translatable("Checked an erasure"), "GetErasureStatus", "POST /api/privacy/erasures/status"),
        new(Translatable("Changed retention periods"), "ChangeRetention", "PUT /api/privacy/retention"),
        // Summary rows name a console action without its page.
        new(Translatable("Viewed a list"), "List"),
    ];

    public static IReadOnlyList<AuditTerm> Terms { get; } =
    [
        new("^on(?=, )", _ => TranslatableIn("audit subject", "on")),
        new("^off$", _ => TranslatableIn("audit subject", "off")),
        new("^token(?= )", _ => TranslatableIn("audit subject", "API key")),
        new("(?<=^passkey .+ )added$", _ => TranslatableIn("audit subject", "added")),
        new("(?<=^passkey .+ )removed$", _ => TranslatableIn("audit subject", "removed")),
        new("(?<=^passkey .+ )renamed$", _ => TranslatableIn("audit subject", "renamed")),
        new("^passkey(?= )", _ => TranslatableIn("audit subject", "passkey")),
        new("(?<=, )expires(?= [0-9])", _ => TranslatableIn("audit subject", "expires")),
        new("(?<= )until(?= [0-9]{4}-)", _ => TranslatableIn("audit subject", "until")),
        new("(?<=: )default$", _ => TranslatableIn("audit subject", "default")),
        new("(?<=^[0-9]+ )saved(?=, )", _ => TranslatableIn("audit subject", "saved")),
        new("(?<=, [0-9]+ )refused$", _ => TranslatableIn("audit subject", "refused")),
        new($"{AuditTerm.Number} days$", count => TranslatablePlural("{count} day", "{count} days", count)),
        new($"{AuditTerm.Number} rows$", count => TranslatablePlural("{count} row", "{count} rows", count)),
        new($"{AuditTerm.Number} mails$", count => TranslatablePlural("{count} email", "{count} emails", count)),
    ];
}
