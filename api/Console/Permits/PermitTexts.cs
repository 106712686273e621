namespace Actors.Api.StaffConsole.Permits;

/// <summary>The display names of departments, alert causes and schedules on the permit pages.</summary>
internal static class PermitTexts
{
    public static string GetDepartmentName(this ConsoleState state, DossierGroup group)
    {
        if (group.Label.Length > 0)
        {
            return group.Label;
        }

        return group.Id.Length > 0 ? group.Id : state.L("no department", "sans département");
    }

    public static string DescribeAlertCause(this ConsoleState state, AlertCode code) =>
        $"{(int)code} · " + state.L(GetEnglishCause(code), AlertTexts.GetFrenchDescription(code));

    public static string GetScheduleName(this ConsoleState state, string name) =>
        name switch
        {
            PermitJobs.FetchDossiersJob => state.L("Fetching the dossiers", "Lecture des dossiers"),
            PermitJobs.CleanupJob => state.L("Clearing expired permits", "Purge des permis expirés"),
            PermitJobs.EvaluateAlertsJob => state.L("Review of the alerts", "Revue des alertes"),
            PermitJobs.MailAlertsJob => state.L("Mails of the alerts", "Courriels des alertes"),
            PermitJobs.MonthlyReportsJob => state.L("Monthly reports", "Rapports mensuels"),
            PermitJobs.RecomputeReportsJob => state.L("Recount of all reports", "Recalcul de tous les rapports"),
            PermitJobs.MailDashboardJob => state.L("Dashboard by mail", "Tableau de bord par courriel"),
            _ => name,
        };

    private static string GetEnglishCause(AlertCode code) =>
        code switch
        {
            AlertCode.StartMissing => "accepted, first day of the permit missing",
            AlertCode.EndMissing => "accepted, last day of the permit missing",
            AlertCode.EndBeforeStart => "accepted, last day before the first",
            AlertCode.TooLong => "accepted for more than 12 months",
            AlertCode.MessageAfterAcceptance => "accepted, message sent afterwards",
            AlertCode.MessageAfterRefusal => "refused, message sent afterwards",
            AlertCode.MessageAfterFiling => "filed without a decision, message sent afterwards",
            AlertCode.ReceivedTooLong => "with an instructor for too long",
            AlertCode.InitiatedTooLong => "waiting for an instructor for too long",
            _ => code.ToString(),
        };
}
