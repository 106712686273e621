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

    public static Dictionary<string, object> From(MonthlyReport report, Language language) =>
        new()
        {
            ["department"] = report.Group.Id,
            ["department_name"] = report.Group.GetLabel(language),
            ["month"] = report.Month.ToString("Y", language.Culture),
            ["accepted"] = report.AcceptedLong.Keys.Length + report.AcceptedShort.Keys.Length,
            ["refused"] = report.Refused.Keys.Length,
            ["filed"] = report.Filed.Keys.Length,
        };

    public static Dictionary<string, object> From(Dashboard dashboard, Language language) =>
        new()
        {
            ["from"] = FormatDate(dashboard.From, language),
            ["to"] = FormatDate(dashboard.To, language),
            ["groups"] = dashboard.Groups.Select(group => From(group, language)).ToArray(),
        };

    private static Dictionary<string, object> From(DepartmentStatistics group, Language language) =>
        new()
        {
            ["id"] = group.Group.Id,
            ["name"] = group.Group.Label,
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
