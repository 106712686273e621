using Actors.Api.StaffConsole.Administration;

namespace Actors.Api.Permits;

/// <summary>The phrases in which the console shows the audited actions for permits.</summary>
internal static class PermitsAuditPhrases
{
    public static IReadOnlyList<AuditPhrase> All { get; } =
    [
        new(
            Translatable("Viewed permits"),
            "SearchPermits",
            "GetPermit",
            "PreviewRenewals",
            "POST /api/permits/renew/preview",
            "GET /api/permits",
            "GET /api/permits/*",
            "GET /api/permits/*/handout.pdf"
        ),
        new(Translatable("Looked up permits"), "LookUpPermit"),
        new(Translatable("Saved an extra detail for permits"), "SavePermitDetail", "PUT /api/permits/details/*"),
        new(
            Translatable("Deleted an extra detail from all permits"),
            "DeletePermitDetail",
            "DELETE /api/permits/details/*"
        ),
        new(Translatable("Exported permits"), "ExportPermits", "GET /api/permits.xlsx"),
        new(Translatable("Ran a public check that found no valid permit"), "guess permits"),
        new(Translatable("Entered a permit"), "EnterPermit", "POST /api/permits"),
        new(Translatable("Corrected a permit"), "CorrectPermit", "PUT /api/permits/*"),
        new(Translatable("Renewed a permit"), "RenewPermit", "POST /api/permits/*/renew"),
        new(Translatable("Renewed permits"), "RenewPermits", "POST /api/permits/renew"),
        new(Translatable("Removed a term of a permit"), "RemovePermitTerm", "DELETE /api/permits/*/terms/*"),
        new(Translatable("Withdrew a permit"), "WithdrawPermit", "POST /api/permits/*/withdraw"),
        new(Translatable("Reinstated a permit"), "ReinstatePermit", "POST /api/permits/*/reinstate"),
        new(Translatable("Imported permits"), "ImportPermits", "POST /api/permits/import"),
        new(
            Translatable("Undid an import or a renewal of permits"),
            "UndoPermitImport",
            "POST /api/permits/imports/*/undo"
        ),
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
        new(Translatable("Deleted a dossier"), "DeleteDossier", "DELETE /api/dossiers/*", "DELETE /api/permits/*"),
        new(Translatable("Issued a permit’s QR code"), "Issue", "POST /api/dossiers/*/certificate"),
        new(
            Translatable("Viewed alerts"),
            "ListAlerts",
            "SearchAlerts",
            "OpenAlerts",
            "GET /api/alerts",
            "GET /api/alerts.xlsx",
            "GET /api/alerts/search",
            "GET /api/20190501/alerts/download"
        ),
        new(Translatable("Updated an alert"), "ChangeAlert", "PATCH /api/alerts/*/*"),
        new(Translatable("Deleted all alerts"), "DeleteAlerts", "DELETE /api/alerts", "DELETE /api/20190501/alerts"),
        new(
            Translatable("Downloaded a monthly report"),
            "GetReport",
            "GET /api/permits/reports/*/*/report.xlsx",
            "GET /api/20190501/monthly-reports/*/*/*/download"
        ),
        new(Translatable("Changed the dossier source or its fields"), "SaveDossierSource", "PUT /api/permits/source"),
        new(Translatable("Tested the dossier source"), "TestDossierSource", "POST /api/permits/source/test"),
        new(
            Translatable("Deleted dossiers from an earlier source"),
            "DeleteEarlierDossiers",
            "POST /api/permits/source/earlier-dossiers/purge"
        ),
        new(Translatable("Changed the reminders for permits"), "SavePermitReminders", "PUT /api/permits/reminders"),
        new(Translatable("Viewed permit checks"), "ListChecks", "GET /api/permits/checks"),
        new(
            Translatable("Ran a scheduled task"),
            "RunSchedule",
            "POST /api/schedules/*/run",
            "POST /api/20190501/alerts/sync-all",
            "POST /api/20190501/monthly-reports/sync-all"
        ),
    ];

    public static IReadOnlyList<AuditTerm> Terms { get; } =
    [
        new("(?<=/[0-9]+ )not handled", _ => TranslatableIn("audit subject", "not handled")),
        new("(?<=/[0-9]+ )handled", _ => TranslatableIn("audit subject", "handled")),
        new("(?<=/[0-9]+ .*)\\bcomment\\b", _ => TranslatableIn("audit subject", "comment")),
        new("(?<=/[0-9]+ .*)\\bsnoozed(?= )", _ => TranslatableIn("audit subject", "snoozed")),
        new("(?<=/[0-9]+ .*)\\bwoken$", _ => TranslatableIn("audit subject", "woken")),
    ];
}
