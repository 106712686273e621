using Actors.Spreadsheets;

namespace Actors.Api.Permits;

/// <summary>
/// The staff routes under <c>/api/{prefix}</c> that are compatible with work-in-france. They require an API
/// token. Download routes also accept the token as the HTTP Basic password, so that they work in a browser.
/// </summary>
internal static class WorkInFranceEndpoints
{
    public static void MapWorkInFranceRoutes(this IEndpointRouteBuilder app, string prefix)
    {
        var routes = app.MapGroup("/api/" + prefix);
        routes
            .MapGet("alerts/download", DownloadAlertsAsync)
            .RequireScope(PermitScopes.Read)
            .WithBasicChallenge()
            .WithName("downloadAlerts")
            .WithSummary("Downloads the open alerts as an Excel workbook.")
            .Produces(StatusCodes.Status200OK, contentType: Workbook.ContentType);
        routes
            .MapPost("alerts/sync-all", (Caller caller, PermitScheduleService schedules) =>
                StartJobAsync(
                    caller,
                    schedules,
                    PermitJobs.EvaluateAlertsJob,
                    "[Alerts] Global synchronisation launched"
                )
            )
            .RequireScope(PermitScopes.Admin)
            .WithName("syncAlerts")
            .WithSummary("Re-evaluates alerts for all dossiers.")
            .Produces<WorkInFranceConfirmation>();
        routes
            .MapDelete("alerts", DeleteAlertsAsync)
            .RequireScope(PermitScopes.Admin)
            .WithName("deleteAlerts")
            .WithSummary(
                "Deletes all alerts and their comments. "
                    + "An alert whose cause still exists is raised again when its dossier is next evaluated."
            )
            .Produces<WorkInFranceConfirmation>();
        routes
            .MapPost("monthly-reports/sync-all", (Caller caller, PermitScheduleService schedules) =>
                StartJobAsync(
                    caller,
                    schedules,
                    PermitJobs.RecomputeReportsJob,
                    "[Monthly Reports] Global synchronisation launched"
                )
            )
            .RequireScope(PermitScopes.Admin)
            .WithName("syncReports")
            .WithSummary("Recomputes all monthly reports.")
            .Produces<WorkInFranceConfirmation>();
        routes
            .MapGet("monthly-reports/{year}/{month}/{group}/download", DownloadReportAsync)
            .RequireScope(PermitScopes.Read)
            .WithBasicChallenge()
            .WithName("downloadReport")
            .WithSummary("Downloads a monthly report as an Excel workbook, computing it first if necessary.")
            .Produces(StatusCodes.Status200OK, contentType: Workbook.ContentType)
            .ProducesProblem(StatusCodes.Status404NotFound);
    }

    private static async Task<IResult> DownloadAlertsAsync(
        HttpContext http,
        Caller caller,
        PermitAlertService alerts,
        DossierLinkProvider linkProvider,
        CancellationToken cancellationToken
    )
    {
        var open = alerts.OpenAlertsAsync(caller, cancellationToken).SelectMany(page => page);
        var language = http.GetDocumentLanguage(PermitLanguage.TranslationArea);
        var links = await linkProvider.GetAsync(cancellationToken);
        return Results.Stream(
            output => AlertWorkbook.WriteAsync(open, links, language, output, cancellationToken),
            Workbook.ContentType,
            AlertWorkbook.FileName
        );
    }

    private static async Task<WorkInFranceConfirmation> StartJobAsync(
        Caller caller,
        PermitScheduleService schedules,
        string schedule,
        string message
    )
    {
        await schedules.RunScheduleAsync(caller, schedule);
        return new WorkInFranceConfirmation(message);
    }

    private static async Task<WorkInFranceConfirmation> DeleteAlertsAsync(
        Caller caller,
        PermitAlertService alerts,
        CancellationToken cancellationToken
    ) => new($"{await alerts.DeleteAlertsAsync(caller, cancellationToken)} alerts deleted!");

    private static async Task<IResult> DownloadReportAsync(
        HttpContext http,
        Caller caller,
        PermitReportService reports,
        DossierLinkProvider linkProvider,
        string year,
        string month,
        string group,
        CancellationToken cancellationToken
    )
    {
        if (!DateOnly.TryParseExact($"{year}-{month.PadLeft(2, '0')}", "yyyy-MM", out var reportMonth))
        {
            throw new ProblemException(
                PermitProblems.ReportUnknown,
                Translatable("Specify a year and a month, such as 2026/1.")
            );
        }

        var report = await reports.GetReportAsync(caller, group, reportMonth, cancellationToken);
        var language = http.GetDocumentLanguage(PermitLanguage.TranslationArea);
        var links = await linkProvider.GetAsync(cancellationToken);
        return Results.Stream(
            output => ReportWorkbook.WriteAsync(report, links, language, output, cancellationToken),
            Workbook.ContentType,
            ReportWorkbook.GetFileName(report.Report)
        );
    }
}
