using Actors.Spreadsheets;

namespace Actors.Api.Reports;

/// <summary>The routes that return the report of a period.</summary>
internal static class PeriodReportEndpoints
{
    private const string PeriodDescription =
        "`from` and `to` are days in the organisation's time zone, and both are included. By default, `to` is today, "
        + "and the report covers the twelve months that end with it. Retention and erasures do not change the figures. "
        + "`filter=kinds:{id}` narrows the report to one kind of permit.";

    public static void AddReportServices(this IServiceCollection services) => services.AddSingleton<ReportService>();

    public static void MapPeriodReportEndpoints(this IEndpointRouteBuilder app)
    {
        var api = app.MapGroup("/api").RequireScope(Scopes.ReportsRead).WithTags("Reports");
        api.MapGet("/reports", (Caller caller, DateOnly? from, DateOnly? to, string? filter, HttpContext http) =>
                ReadAsync(caller, from, to, filter, http.GetStaffApiLanguage(), http)
            )
            .WithName("getPeriodReport")
            .WithSummary("Returns each module's main figures for a period, by month, and for the year before.")
            .WithDescription(PeriodDescription);
        api.MapGet("/reports.xlsx", ExportAsync)
            .WithName("exportPeriodReport")
            .WithSummary("Returns the report of a period as a workbook, with a summary and a sheet for each module.")
            .WithDescription(PeriodDescription)
            .ProducesFile(Workbook.ContentType);
    }

    private static async Task<IResult> ExportAsync(
        Caller caller,
        DateOnly? from,
        DateOnly? to,
        string? filter,
        string? language,
        HttpContext http
    )
    {
        var texts = Languages.Find(language, "console") ?? http.GetLanguage("console");
        var report = await ReadAsync(caller, from, to, filter, texts, http);
        return Results.Stream(
            output => PeriodReportWorkbook.WriteAsync(report, texts, output, http.RequestAborted),
            Workbook.ContentType,
            $"report-{report.From:O}-{report.To:O}.xlsx"
        );
    }

    private static Task<PeriodReport> ReadAsync(
        Caller caller,
        DateOnly? from,
        DateOnly? to,
        string? filter,
        Language language,
        HttpContext http
    )
    {
        var now = http.RequestServices.GetRequiredService<TimeProvider>().GetUtcNow();
        var last = to ?? DateOnly.FromDateTime(http.GetTimeZone().ToLocalTime(now));
        var service = http.RequestServices.GetRequiredService<ReportService>();
        return service.GetFilteredAsync(caller, from, last, filter, language, http.RequestAborted);
    }
}
