namespace Actors.Api.StaffConsole.Permits;

/// <summary>The display names of departments, filters and schedules on the permit pages.</summary>
internal static class PermitTexts
{
    public static string GetDepartmentName(this ConsoleState state, DossierGroup group) =>
        group.GetLabel(state.PageLanguage);

    /// <summary>Returns the verdict on a permit before its first day, or between two terms.</summary>
    public static string DescribeUpcoming(this Language language, DateOnly starts) =>
        language.L("Not valid today. Valid from {date}.", language.FormatLongDate(starts));

    public static string GetFilterName(this Language language, PermitFilter filter) =>
        filter switch
        {
            PermitFilter.Valid => language.GetStatusName(PermitStatus.Valid),
            PermitFilter.Expiring => language.L("Expires soon"),
            PermitFilter.Upcoming => language.GetStatusName(PermitStatus.Upcoming),
            PermitFilter.Expired => language.GetStatusName(PermitStatus.Expired),
            _ => language.GetStatusName(PermitStatus.Withdrawn),
        };

    public static string GetScheduleName(this ConsoleState state, string name) =>
        name switch
        {
            PermitJobs.FetchDossiersJob => state.L("Dossier import"),
            PermitJobs.CleanupJob => state.L("Expired permit removal"),
            PermitJobs.EvaluateAlertsJob => state.L("Alert check"),
            PermitJobs.MailAlertsJob => state.L("Alert emails"),
            PermitJobs.MonthlyReportsJob => state.L("Monthly reports"),
            PermitJobs.CorrectReportsJob => state.L("Report corrections"),
            PermitJobs.RecomputeReportsJob => state.L("Report recalculation"),
            PermitJobs.MailDashboardJob => state.L("Weekly email"),
            PermitJobs.RemindHoldersJob => state.L("Email reminders"),
            PermitJobs.MailInstructorsJob => state.L("Morning email to instructors"),
            _ => name,
        };
}
