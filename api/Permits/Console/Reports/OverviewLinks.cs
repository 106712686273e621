using Microsoft.AspNetCore.WebUtilities;

namespace Actors.Api.StaffConsole.Permits.Reports;

/// <summary>The addresses to which the overview leads.</summary>
internal static class OverviewLinks
{
    private const string Console = "/console/permits";

    public static string GetOverview(FigurePeriod period, DossierGroup department) =>
        Create($"{Console}/overview", ("period", $"{period}"), ("group", department.Id));

    public static string GetWorkbook(Overview month) =>
        month.Department is { } department
            ? $"/api/permits/reports/{Uri.EscapeDataString(department.Id)}/{month.Period}/report.xlsx"
            : $"/api/permits/total-reports/{month.Period}/report.xlsx";

    /// <summary>Returns the list of what a figure counts, or null if there is none.</summary>
    /// <remarks>Alerts and expiring permits are listed only as they are now.</remarks>
    public static string? Find(Metric metric, Overview overview, DateOnly today)
    {
        var figures = overview.Current;
        var group = ("group", overview.Department?.Id);
        var isNow = figures.To == today;
        var band = Metric.BacklogByAge.IndexOf(metric);
        if (metric == Metric.Backlog || band >= 0)
        {
            var ages = band >= 0 ? AgeBand.All[band] : null;
            return Create(
                $"{Console}/dossiers",
                group,
                ("show", "pending"),
                ("from", ages?.MaxDays is { } days ? $"{figures.To.AddDays(-days):O}" : null),
                ("to", ages is null ? null : $"{figures.To.AddDays(-ages.MinDays):O}"),
                ("on", isNow ? null : $"{figures.To:O}")
            );
        }

        if (FindSelection(metric) is { } show)
        {
            return Create(
                $"{Console}/dossiers",
                group,
                ("show", show),
                ("from", $"{figures.From:O}"),
                ("to", $"{figures.To:O}")
            );
        }

        return metric switch
        {
            _ when isNow && metric == Metric.OpenAlerts => Create(
                $"{Console}/alerts",
                group,
                ("status", "open"),
                ("snoozed", "true")
            ),
            _ when isNow && metric == Metric.Expiring => $"{Console}?status=expiring",
            _ => null,
        };
    }

    private static string? FindSelection(Metric metric) =>
        metric switch
        {
            _ when metric == Metric.Submitted => "submitted",
            _ when metric == Metric.Decided || metric.IsDays => "decided",
            _ when metric == Metric.Accepted => "accepted",
            _ when metric == Metric.Refused => "refused",
            _ when metric == Metric.Dismissed => "dismissed",
            _ => null,
        };

    private static string Create(string path, params (string Name, string? Value)[] filters) =>
        QueryHelpers.AddQueryString(
            path,
            filters
                .Where(filter => !string.IsNullOrEmpty(filter.Value))
                .Select(filter => KeyValuePair.Create(filter.Name, filter.Value))
        );
}
