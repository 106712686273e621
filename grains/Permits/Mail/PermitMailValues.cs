namespace Actors.Permits;

/// <summary>Builds the variables that the permit mail templates can use.</summary>
internal static class PermitMailValues
{
    /// <summary>
    /// A permit can be renewed this many days after it starts. The email about a permit that lasts more than 12 months
    /// shows this renewal date.
    /// </summary>
    private const int DaysUntilRenewable = 330;

    public static Dictionary<string, object> From(Dossier dossier, Language language) =>
        new()
        {
            ["dossier"] = dossier.Key[(dossier.Key.LastIndexOf('-') + 1)..],
            ["department"] = dossier.Group.Id,
            ["department_name"] = dossier.Group.Label,
            ["starts"] = FormatDate(dossier.Starts, language),
            ["ends"] = FormatDate(dossier.Ends, language),
            ["renewable_from"] = FormatDate(dossier.Starts?.AddDays(DaysUntilRenewable), language),
        };

    /// <param name="figures">The overview's blocks, from <see cref="FigureMails"/>.</param>
    public static Dictionary<string, object> ForReport(Overview overview, OutgoingMail figures, Language language)
    {
        var name = (overview.Department ?? MonthlyReport.AllDepartments).GetLabel(language);
        return new()
        {
            ["department"] = overview.Department?.Id ?? name,
            ["department_name"] = name,
            ["month"] = overview.Period.Format(language),
            ["accepted"] = overview.HasDossiers ? overview.Current.Accepted : overview.Current.Issued,
            ["refused"] = overview.Current.Refused,
            ["filed"] = overview.Current.Dismissed,
            ["figures_html"] = figures.Html!,
            ["figures_text"] = figures.Text,
        };
    }

    /// <inheritdoc cref="ForReport"/>
    public static Dictionary<string, object> ForDashboard(Overview overview, OutgoingMail figures, Language language) =>
        new()
        {
            ["from"] = FormatDate(overview.Period.From, language),
            ["to"] = FormatDate(overview.Period.To, language),
            ["groups"] = overview.Departments.Select(group => From(group, language)).ToArray(),
            ["figures_html"] = figures.Html!,
            ["figures_text"] = figures.Text,
        };

    private static Dictionary<string, object> From(DepartmentStatistics group, Language language) =>
        new()
        {
            ["id"] = group.Group.Id,
            ["name"] = group.Group.GetLabel(language),
            ["initiated"] = group.Initiated,
            ["received"] = group.Received,
            ["decided"] = group.Decided,
            ["median_days"] = FormatDays(group.MedianDays, language),
            ["ninetieth_days"] = FormatDays(group.NinetiethDays, language),
            ["open_alerts"] = group.OpenAlerts,
        };

    private static string FormatDate(DateOnly? day, Language language) =>
        day is { } date ? language.FormatDate(date) : "";

    private static string FormatDays(double? days, Language language) => days?.ToString("0.#", language.Culture) ?? "–";
}
