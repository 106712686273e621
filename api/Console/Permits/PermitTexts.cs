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

        return group.Id.Length > 0 ? group.Id : state.L("no department");
    }

    public static string DescribeAlertCause(this ConsoleState state, AlertCode code) =>
        $"{(int)code} · " + state.PageLanguage.Translate(AlertTexts.Describe(code));

    public static string GetScheduleName(this ConsoleState state, string name) =>
        name switch
        {
            PermitJobs.FetchDossiersJob => state.L("Fetching the dossiers"),
            PermitJobs.CleanupJob => state.L("Clearing expired permits"),
            PermitJobs.EvaluateAlertsJob => state.L("Review of the alerts"),
            PermitJobs.MailAlertsJob => state.L("Mails of the alerts"),
            PermitJobs.MonthlyReportsJob => state.L("Monthly reports"),
            PermitJobs.RecomputeReportsJob => state.L("Recount of all reports"),
            PermitJobs.MailDashboardJob => state.L("Dashboard by mail"),
            _ => name,
        };
}
