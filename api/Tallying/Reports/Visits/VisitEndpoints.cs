namespace Actors.Api.Tallying.Reports;

/// <summary>Endpoints for a campaign's distinct visitors and check-ins, as JSON and as CSV.</summary>
internal static class VisitEndpoints
{
    private const string QueryDescription =
        "`groupBy` is `day` (the default), `month`, or `auto` for months above 31 days. `from` and `to` are dates such "
        + "as `2026-06-12`, and span at most 1,100 days. They default to the days of the first and the last check-in. "
        + "`zone` and `type` select one zone and one ticket type by ID.";

    public static void MapVisits(this IEndpointRouteBuilder app)
    {
        var campaign = app.MapGroup("/api/campaigns/{slug}")
            .WithTags("Campaigns")
            .RequireCampaignScope(TallyScopes.Read);
        campaign
            .MapGet("visits", GetVisitsAsync)
            .WithName("getVisits")
            .WithSummary("Returns the distinct visitors and the check-ins by day or month.")
            .WithDescription(QueryDescription);
        campaign
            .MapGet("visits.csv", ExportCsvAsync)
            .ProducesFile("text/csv")
            .WithName("exportVisitsCsv")
            .WithSummary("Exports the distinct visitors and the check-ins by day or month as CSV.")
            .WithDescription(QueryDescription + " `language` selects the headers and the delimiter.");
    }

    private static Task<VisitReport> GetVisitsAsync(
        Caller caller,
        VisitService visits,
        string slug,
        [AsParameters] VisitQuery query,
        CancellationToken cancellationToken
    ) => visits.GetVisitsAsync(caller, slug, query, cancellationToken);

    private static async Task<IResult> ExportCsvAsync(
        Caller caller,
        VisitService visits,
        string slug,
        [AsParameters] VisitQuery query,
        string? language,
        CancellationToken cancellationToken
    )
    {
        var report = await visits.GetVisitsAsync(caller, slug, query, cancellationToken);
        var csv = FormatCsv(report, AttendanceEndpoints.ParseLanguage(language));

        // Excel needs the byte order mark to recognise UTF-8.
        byte[] content = [.. Encoding.UTF8.Preamble, .. Encoding.UTF8.GetBytes(csv)];
        var name = AttendanceEndpoints.GetFileName($"{slug}-visits-by-{report.GroupBy}", "csv", report.CompleteFrom);
        return Results.File(content, "text/csv; charset=utf-8", name);
    }

    private static string FormatCsv(VisitReport report, Language language)
    {
        var delimiter = AttendanceFile.GetCsvDelimiter(language);
        var isByMonth = report.GroupBy == VisitQuery.Month;
        var title = isByMonth ? language.L("Month") : language.L("Day");
        var csv = new StringBuilder();
        csv.AppendJoin(delimiter, title, language.L("Distinct visitors"), language.L("Check-ins")).Append("\r\n");
        foreach (var period in report.Periods)
        {
            var date = period.From.ToString(isByMonth ? "yyyy-MM" : "yyyy-MM-dd", CultureInfo.InvariantCulture);
            csv.AppendJoin(delimiter, date, period.Visitors, period.Entries).Append("\r\n");
        }

        return csv.ToString();
    }
}
