using Actors.Spreadsheets;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Actors.Api.Permits;

/// <summary>The endpoints for department statistics, monthly reports and the log of validity checks.</summary>
internal static class ReportEndpoints
{
    private const int MaxMonths = 60;

    public static void MapReports(this IEndpointRouteBuilder app)
    {
        app.MapGet("/api/permits/overview", GetOverviewAsync)
            .RequireScope(PermitScopes.Read)
            .WithName("getPermitsOverview")
            .WithSummary(
                "Returns statistics for each department: pending dossiers, open alerts, and the decisions and "
                    + "processing times of the last seven days."
            );
        app.MapGet("/api/permits/reports", ListAsync)
            .RequireScope(PermitScopes.Read)
            .WithName("listReports")
            .WithSummary(
                "Lists monthly reports, ordered by month and department. `from` and `to` are the first and last month, "
                    + "such as 2026-01. By default, covers the last twelve months. Filter by `group` (department). "
                    + "Permits that staff entered or imported are not counted."
            );
        app.MapGet("/api/permits/reports/{group}/{month}/report.xlsx", DownloadAsync)
            .RequireScope(PermitScopes.Read)
            .WithBasicChallenge()
            .WithName("downloadReport")
            .WithAuditAction(PermitAudit.GetReport)
            .WithSummary(
                "Downloads a department's report for a past month, such as 2026-01, as an Excel workbook. "
                    + "The report is computed first if necessary."
            )
            .ProducesFile(Workbook.ContentType);
        app.MapGet("/api/permits/checks", ListChecksAsync)
            .RequireScope(PermitScopes.Admin)
            .WithName("listPermitChecks")
            .WithAuditAction(PermitAudit.ListChecks)
            .WithSummary("Lists the public permit validity checks and who requested them, newest first.");
    }

    public static async Task<PushStreamHttpResult> CreateWorkbookAsync(
        HttpContext http,
        StoredReport report,
        DossierLinkProvider linkProvider,
        string? language
    )
    {
        var workbookLanguage = http.GetDocumentLanguage(language, PermitLanguage.TranslationArea);
        var links = await linkProvider.GetAsync(http.RequestAborted);
        return TypedResults.Stream(
            output => ReportWorkbook.WriteAsync(report, links, workbookLanguage, output, http.RequestAborted),
            Workbook.ContentType,
            ReportWorkbook.GetFileName(report.Report)
        );
    }

    private static async Task<PermitsOverview> GetOverviewAsync(
        Caller caller,
        PermitReportService reports,
        CancellationToken cancellationToken
    )
    {
        var dashboard = await reports.GetOverviewAsync(caller, cancellationToken);
        return new PermitsOverview(dashboard.Groups, dashboard.From, dashboard.To);
    }

    private static Task<ListPage<MonthlyReportResponse>> ListAsync(
        Caller caller,
        PermitReportService reports,
        WorkCalendar calendar,
        TimeProvider time,
        string? from,
        string? to,
        string? group,
        [AsParameters] PageQuery query,
        CancellationToken cancellationToken
    )
    {
        var current = calendar.GetFirstDayOfMonth(time.GetUtcNow());
        var first = from is null ? current.AddMonths(-12) : ParseMonth(from) ?? throw InvalidPeriod(nameof(from));
        var last = to is null ? current : ParseMonth(to) ?? throw InvalidPeriod(nameof(to));
        var months = ((last.Year - first.Year) * 12) + last.Month - first.Month;
        if (months is < 0 or > MaxMonths)
        {
            throw InvalidPeriod(to is null ? nameof(from) : nameof(to));
        }

        return reports.SearchReportsAsync(caller, first, last, group, query, cancellationToken);
    }

    private static async Task<PushStreamHttpResult> DownloadAsync(
        HttpContext http,
        Caller caller,
        PermitReportService reports,
        DossierLinkProvider linkProvider,
        string group,
        string month,
        string? language
    )
    {
        var reportMonth = ParseMonth(month) ?? throw new ProblemException(PermitProblems.ReportUnknown);
        var report = await reports.GetReportAsync(caller, group, reportMonth, http.RequestAborted);
        return await CreateWorkbookAsync(http, report, linkProvider, language);
    }

    private static async Task<FeedPage<PermitLookup>> ListChecksAsync(
        Caller caller,
        PermitService permits,
        long? number,
        string? cursor,
        CancellationToken cancellationToken,
        int limit = 100
    )
    {
        Lists.ValidateLimit(limit);
        long? before = cursor is null ? null : ParseCursor(cursor);
        var page = await permits.ListChecksAsync(caller, number, before, limit, cancellationToken);
        return new FeedPage<PermitLookup>(
            [.. page.Select(row => row.Lookup)],
            page.Length < limit ? null : page[^1].Position.ToString(CultureInfo.InvariantCulture)
        );
    }

    private static long ParseCursor(string cursor) =>
        long.TryParse(cursor, NumberStyles.None, CultureInfo.InvariantCulture, out var position)
            ? position
            : throw ProblemException.ForField(
                nameof(cursor),
                Translatable("'cursor' must be a value returned by this endpoint.")
            );

    private static DateOnly? ParseMonth(string text) =>
        DateOnly.TryParseExact(text, "yyyy-MM", out var month) ? month : null;

    private static ProblemException InvalidPeriod(string parameter) =>
        ProblemException.ForField(
            parameter,
            Translatable(
                "'from' and 'to' must be months such as 2026-01, in order and at most {max} months apart.",
                MaxMonths
            )
        );
}

/// <summary>The statistics of each department, ordered by department id.</summary>
/// <param name="From">The first day of the seven-day period.</param>
/// <param name="To">The last day of the period.</param>
internal sealed record PermitsOverview(ImmutableArray<DepartmentStatistics> Groups, DateOnly From, DateOnly To);
