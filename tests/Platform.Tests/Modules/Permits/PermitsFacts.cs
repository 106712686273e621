using System.Reflection;

namespace Actors.Platform.Tests;

internal sealed class PermitsFacts : ModuleFacts
{
    public override string AccessRules =>
        """
            permits.admin             DELETE /api/20190501/alerts
            permits.read              GET    /api/20190501/alerts/download
            permits.admin             POST   /api/20190501/alerts/sync-all
            permits.admin             POST   /api/20190501/monthly-reports/sync-all
            permits.read              GET    /api/20190501/monthly-reports/{year}/{month}/{group}/download
            permits.admin             DELETE /api/alerts
            permits.read              GET    /api/alerts
            permits.read              GET    /api/alerts.xlsx
            permits.write             PATCH  /api/alerts/{dossierId}/{code:int}
            permits.read              GET    /api/dossiers
            permits.write             POST   /api/dossiers/import
            permits.read              GET    /api/dossiers/problems
            permits.write             DELETE /api/dossiers/{id}
            permits.read              GET    /api/dossiers/{id}
            permits.write             PUT    /api/dossiers/{id}
            permits.write+tally.write POST   /api/dossiers/{id}/certificate
            anyone                    GET    /api/liveness
            permits.read              GET    /api/mails/{template}/preview
            permits.read              GET    /api/mails/{template}/preview.txt
            permits.read              GET    /api/permits
            permits.read              GET    /api/permits.xlsx
            permits.write             POST   /api/permits
            permits.read              GET    /api/permits/{id}
            permits.write             PUT    /api/permits/{id}
            permits.write             DELETE /api/permits/{id}
            permits.read              GET    /api/permits/{id}/handout.pdf
            permits.read              GET    /api/permits/{id}/history
            permits.write             POST   /api/permits/{id}/email
            permits.write             POST   /api/permits/{id}/reinstate
            permits.write             POST   /api/permits/{id}/withdraw
            permits.read+permits.write POST   /api/permits/{id}/renew
            permits.write             DELETE /api/permits/{id}/terms/{starts}
            permits.read+permits.write POST   /api/permits/renew
            permits.read              POST   /api/permits/renew/preview
            permits.admin             GET    /api/permits/checks
            permits.read+permits.write POST   /api/permits/import
            permits.write             GET    /api/permits/imports
            permits.write             POST   /api/permits/imports/{importId}/undo
            permits.read              GET    /api/permits/overview
            permits.read              GET    /api/permits/details
            permits.read              GET    /api/permits/details/{id}
            permits.admin             PUT    /api/permits/details/{id}
            permits.admin             DELETE /api/permits/details/{id}
            permits.read              GET    /api/permits/kinds
            permits.read              GET    /api/permits/kinds/{id}
            permits.admin             PUT    /api/permits/kinds/{id}
            permits.admin             DELETE /api/permits/kinds/{id}
            permits.read              GET    /api/permits/reminders
            permits.admin             PUT    /api/permits/reminders
            permits.read              GET    /api/permits/reports
            permits.read              GET    /api/permits/total-reports/{month}/report.xlsx
            permits.read              GET    /api/permits/reports/{group}/{month}/report.xlsx
            admin                     GET    /api/permits/source/
            admin                     PUT    /api/permits/source/
            admin                     GET    /api/permits/source/earlier-dossiers
            admin                     POST   /api/permits/source/earlier-dossiers/keep
            admin                     POST   /api/permits/source/earlier-dossiers/purge
            admin                     POST   /api/permits/source/test
            anyone                    GET    /api/readiness
            permits.read              GET    /api/schedules
            permits.admin             POST   /api/schedules/{id}/run
            permits.read              GET    /api/schedules/{id}/runs/{runId}
            anyone                    GET    /api/v1/apt_validity_check/{ds_id}/{date}
            permits.read              GET    /console/permits
            permits.read              GET    /console/permits/{dossierId}
            permits.read              GET    /console/permits/alerts
            permits.read+permits.write GET    /console/permits/import
            permits.read              GET    /console/permits/overview
            permits.read              GET    /console/permits/dossiers
            permits.lookup            GET    /console/permits/lookup
            permits.read              GET    /console/permits/options
            permits.read              GET    /console/permits/reports
            permits.read              GET    /console/permits/schedules
            admin                     GET    /console/permits/source
            anyone                    GET    /permit
            """;

    public override (string Route, string Body)[] LastingChanges =>
        [("PUT /api/permits/source/", """{"mapping":{}}""")];

    public override string[] TemporaryChanges =>
        [
            "POST /api/permits/source/earlier-dossiers/keep",
            "POST /api/permits/source/earlier-dossiers/purge",
            "POST /api/permits/source/test",
        ];

    public override string[] CacheableRoutes => ["GET /permit"];

    public override (string Path, bool NeedsToken)[] PathsWithGrainKeys => [("/api/dossiers/1-{2}", true)];

    public override (string Name, string Route, string Page)[] Switches => [("permits", "/api/alerts", "/permit")];

    public override (string Name, string Path)[] PageAliases => [("permits", "/permit.html")];

    public override string[] PublicPages => ["/permit"];

    public override (string Role, string Entries)[] RoleMenus => [("permits", "Permits"), ("warden", "Permits")];

    public override string[] MenuEntries => ["Permits"];

    public override string[] SecretSettings => ["DS_API_LOGIN", "DS_API_PASSWORD"];

    public override string[] AddressSettings => ["DS_API"];

    public override string[] SelfExplanatorySettings =>
        [
            "Permits:MaxReceivedDays",
            "Permits:MONTHLY_REPORT_EMAIL_RECIPIENT",
            "Permits:VALIDITY_CHECK_CRON",
            "Permits:ALERT_CRON",
            "Permits:ALERT_EMAIL_CRON",
            "Permits:MONTHLY_REPORT_CRON",
        ];

    public override (string Name, Type Type, Type Writer)[] JsonColumns =>
        [
            (
                "dossier",
                typeof(DossierStore).GetNestedType("Document", BindingFlags.Public | BindingFlags.NonPublic)!,
                typeof(DossierCodec)
            ),
            ("permit", typeof(Permit), typeof(DossierCodec)),
            ("alert", typeof(PermitAlert), typeof(DossierCodec)),
            ("report", typeof(MonthlyReport), typeof(DossierCodec)),
        ];

    public override PermissionRecord[] PermissionRecords =>
        [new(typeof(OfficeDetail), Kept: "Audience", NotKept: "", Other: "Id Name Kinds")];

    public override string StorageWithoutWithdrawals =>
        """
            permit_merged permit_unfinished_import
            permit_alert permit_expired permit_failed_mail permit_lookup permit_report permit_run
            permit_source_cursor permit_source_reading state:permit-undo-intent state:schedule
            permit_reminder_setting
            """;
}
