namespace Actors.Permits;

/// <summary>Builds the variables that the permit mail templates can use.</summary>
internal static class PermitMailValues
{
    /// <summary>
    /// A permit can be renewed this many days after its start. The alert email for a permit longer than 12 months shows
    /// the resulting date.
    /// </summary>
    private const int RenewalDays = 330;

    public static Dictionary<string, object> From(Dossier dossier) =>
        new()
        {
            ["dossier"] = dossier.Key[(dossier.Key.LastIndexOf('-') + 1)..],
            ["department"] = dossier.Group.Id,
            ["department_name"] = dossier.Group.Label,
            ["starts"] = FormatDate(dossier.Starts),
            ["ends"] = FormatDate(dossier.Ends),
            ["renewable_from"] = FormatDate(dossier.Starts?.AddDays(RenewalDays)),
        };

    public static Dictionary<string, object> From(MonthlyReport report) =>
        new()
        {
            ["department"] = report.Group.Id,
            ["department_name"] = report.Group.Label,
            ["month"] = $"{FrenchDates.GetMonthName(report.Month.Month)} {report.Month.Year}",
            ["accepted"] = report.AcceptedLong.Keys.Length + report.AcceptedShort.Keys.Length,
            ["refused"] = report.Refused.Keys.Length,
            ["filed"] = report.Filed.Keys.Length,
        };

    public static Dictionary<string, object> From(Dashboard dashboard) =>
        new()
        {
            ["from"] = FormatDate(dashboard.From),
            ["to"] = FormatDate(dashboard.To),
            ["groups"] = dashboard.Groups.Select(From).ToArray(),
        };

    private static Dictionary<string, object> From(GroupDashboard group) =>
        new()
        {
            ["id"] = group.Group.Id,
            ["name"] = group.Group.Label,
            ["initiated"] = group.Initiated,
            ["received"] = group.Received,
            ["decided"] = group.Decided,
            ["median_days"] = FormatDays(group.MedianDays),
            ["ninetieth_days"] = FormatDays(group.NinetiethDays),
            ["open_alerts"] = group.OpenAlerts,
        };

    private static string FormatDate(DateOnly? day) =>
        day?.ToString("dd'/'MM'/'yyyy", CultureInfo.InvariantCulture) ?? "";

    private static string FormatDays(double? days) =>
        days?.ToString("0.#", CultureInfo.InvariantCulture).Replace('.', ',') ?? "–";
}
