namespace Actors.Api.Permits;

/// <summary>The endpoints for department statistics, monthly reports and the log of validity checks.</summary>
internal static class ReportEndpoints
{
    private const int MaxMonths = 60;

    public static void MapReports(this IEndpointRouteBuilder app)
    {
        app.MapGet("/api/permits/overview", GetOverviewAsync)
            .RequireScope(PermitScopes.Read)
            .WithName("permitsOverview")
            .WithSummary(
                "Returns statistics for each department: pending dossiers, open alerts, and the decisions and "
                    + "processing times of the last seven days."
            )
            .Produces<PermitsOverview>();
        app.MapGet("/api/permits/reports", ListAsync)
            .RequireScope(PermitScopes.Read)
            .WithName("listReports")
            .WithSummary(
                "Lists monthly reports, ordered by month and department. By default, covers the last twelve months."
            )
            .Produces<ReportPage>()
            .ProducesProblem(StatusCodes.Status400BadRequest);
        app.MapGet("/api/permits/checks", ListChecksAsync)
            .RequireScope(PermitScopes.Admin)
            .WithName("listPermitChecks")
            .WithSummary("Lists the public permit validity checks and who requested them, newest first.")
            .Produces<PermitLookupPage>();
    }

    private static async Task<PermitsOverview> GetOverviewAsync(
        Caller caller,
        PermitReportService reports,
        CancellationToken cancellationToken
    )
    {
        var dashboard = await reports.GetOverviewAsync(caller, cancellationToken);
        return new PermitsOverview(dashboard.Groups, dashboard.From, dashboard.To, reports.DownloadsPath);
    }

    private static async Task<ReportPage> ListAsync(
        Caller caller,
        PermitReportService reports,
        WorkCalendar calendar,
        TimeProvider time,
        string? from,
        string? until,
        CancellationToken cancellationToken
    )
    {
        var current = calendar.GetFirstDayOfMonth(time.GetUtcNow());
        if (
            ParseMonth(from, current.AddMonths(-12)) is not { } first
            || ParseMonth(until, current) is not { } last
            || last < first
            || last > first.AddMonths(MaxMonths)
        )
        {
            throw new ProblemException(
                Problem.Invalid,
                Translatable(
                    "'from' and 'until' must be months such as 2026-01, in order and at most {max} months apart.",
                    MaxMonths
                )
            );
        }

        return new ReportPage(await reports.ListReportsAsync(caller, first, last, cancellationToken));
    }

    private static async Task<PermitLookupPage> ListChecksAsync(
        Caller caller,
        PermitService permits,
        long? number,
        long? before,
        CancellationToken cancellationToken,
        int limit = 100
    )
    {
        limit = Math.Clamp(limit, 1, 1_000);
        var page = await permits.ListChecksAsync(caller, number, before, limit, cancellationToken);
        return new PermitLookupPage(
            [.. page.Select(row => row.Lookup)],
            page.Length < limit ? null : page[^1].Position
        );
    }

    private static DateOnly? ParseMonth(string? text, DateOnly defaultMonth)
    {
        if (text is null)
        {
            return defaultMonth;
        }

        return DateOnly.TryParseExact(text, "yyyy-MM", out var month) ? month : null;
    }
}

/// <summary>The statistics of each department, ordered by department id.</summary>
/// <param name="From">The first day of the seven-day period.</param>
/// <param name="To">The last day of the period.</param>
/// <param name="Downloads">The base path of the workbook downloads.</param>
internal sealed record PermitsOverview(
    ImmutableArray<DepartmentStatistics> Groups,
    DateOnly From,
    DateOnly To,
    string Downloads
);

/// <summary>Monthly reports, ordered by month and department.</summary>
internal sealed record ReportPage(IReadOnlyList<MonthlyReportResponse> Items);

/// <summary>A page of validity checks, newest first.</summary>
/// <param name="Before">The value to pass as <c>before</c> for the next page, or null on the last page.</param>
internal sealed record PermitLookupPage(IReadOnlyList<PermitLookup> Items, long? Before);
