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
                "Returns the figures of a period, of the period before, of twelve months and of each department. "
                    + "`period` is a month such as 2026-01, or days such as 2026-01-05..2026-01-11. By default, it is "
                    + "the seven days before today. Filter by `group` (department)."
            );
        app.MapGet("/api/permits/reports", ListAsync)
            .RequireScope(PermitScopes.Read)
            .WithName("listReports")
            .WithSummary(
                "Lists monthly reports, ordered by month and department. `from` and `to` are the first and last month, "
                    + "such as 2026-01. By default, covers the last twelve months. Filter by `group` (department). "
                    + "Permits that staff entered or imported are counted in the group `manual`."
            );
        app.MapGet("/api/permits/reports/{group}/{month}/report.xlsx", DownloadAsync)
            .RequireScope(PermitScopes.Read)
            .WithBasicChallenge()
            .WithName("downloadReport")
            .WithAuditAction(PermitAudit.GetReport)
            .WithSummary(
                "Downloads a department's report for a past month, such as 2026-01, as an Excel workbook. "
                    + "The report is brought up to date first."
            )
            .ProducesFile(Workbook.ContentType);
        app.MapGet("/api/permits/total-reports/{month}/report.xlsx", DownloadTotalAsync)
            .RequireScope(PermitScopes.Read)
            .WithBasicChallenge()
            .WithName("downloadTotalReport")
            .WithAuditAction(PermitAudit.GetReport)
            .WithSummary("Downloads the report of all departments for a past month as an Excel workbook.")
            .ProducesFile(Workbook.ContentType);
        app.MapGet("/api/permits/checks", ListChecksAsync)
            .RequireScope(PermitScopes.Admin)
            .WithName("listPermitChecks")
            .WithAuditAction(PermitAudit.ListChecks)
            .WithSummary("Lists the public permit validity checks and who requested them, newest first.");
    }

    public static PushStreamHttpResult CreateWorkbook(HttpContext http, ReportDocument document, string? language)
    {
        var workbookLanguage = http.GetDocumentLanguage(language, PermitLanguage.TranslationArea);
        return TypedResults.Stream(
            output => ReportWorkbook.WriteAsync(document, workbookLanguage, output, http.RequestAborted),
            Workbook.ContentType,
            ReportWorkbook.GetFileName(document.Report)
        );
    }

    private static async Task<PermitsOverview> GetOverviewAsync(
        HttpContext http,
        Caller caller,
        PermitReportService reports,
        string? period,
        string? group
    )
    {
        var days = period is null ? null : FigurePeriod.Parse(period);
        if (period is not null && days is null)
        {
            throw ProblemException.ForField(
                nameof(period),
                Translatable(
                    "'period' must be a month such as 2026-01, or at most a year of days such as 2026-01-05..2026-01-11."
                )
            );
        }

        var overview = await reports.GetOverviewAsync(caller, days, group, http.RequestAborted);
        return new PermitsOverview(
            overview.Departments,
            overview.Current.From,
            overview.Current.To,
            overview.Current,
            overview.Previous,
            overview.Months,
            overview.Gap?.Describe(http.GetStaffLanguage())
        );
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
        string group,
        string month,
        string? language
    ) =>
        CreateWorkbook(
            http,
            await reports.GetReportAsync(caller, group, RequireMonth(month), http.RequestAborted),
            language
        );

    private static async Task<PushStreamHttpResult> DownloadTotalAsync(
        HttpContext http,
        Caller caller,
        PermitReportService reports,
        string month,
        string? language
    ) =>
        CreateWorkbook(
            http,
            await reports.GetReportAsync(caller, group: null, RequireMonth(month), http.RequestAborted),
            language
        );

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

    private static DateOnly RequireMonth(string text) =>
        ParseMonth(text) ?? throw new ProblemException(PermitProblems.ReportUnknown);

    private static ProblemException InvalidPeriod(string parameter) =>
        ProblemException.ForField(
            parameter,
            Translatable(
                "'from' and 'to' must be months such as 2026-01, in order and at most {max} months apart.",
                MaxMonths
            )
        );
}

/// <summary>The figures of the permit office.</summary>
/// <param name="Groups">The departments, ordered by ID.</param>
/// <param name="From">The first day of the period.</param>
/// <param name="To">The last day of the period or, while it runs, today.</param>
/// <param name="Current">The figures of the period, for these departments together.</param>
/// <param name="Previous">The figures of the period before.</param>
/// <param name="Months">Twelve months, oldest first, up to the one in which the period ends.</param>
/// <param name="Warning">Why dossiers of the period may be missing, in the language of the request, or null.</param>
internal sealed record PermitsOverview(
    ImmutableArray<DepartmentStatistics> Groups,
    DateOnly From,
    DateOnly To,
    Figures Current,
    Figures Previous,
    ImmutableArray<Figures> Months,
    string? Warning
);
