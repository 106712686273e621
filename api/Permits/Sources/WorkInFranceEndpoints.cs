using Actors.Spreadsheets;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Actors.Api.Permits;

/// <summary>
/// The staff routes under <c>/api/{prefix}</c> that are compatible with work-in-france. They require an API
/// token. Download routes also accept the token as the HTTP Basic password, so that they work in a browser.
/// </summary>
internal static class WorkInFranceEndpoints
{
    public static void MapWorkInFranceRoutes(this IEndpointRouteBuilder app, string prefix)
    {
        var routes = app.MapGroup("/api/" + prefix).AsForeignProtocol();
        routes
            .MapGet("alerts/download", AlertEndpoints.DownloadAsync)
            .RequireScope(PermitScopes.Read)
            .WithBasicChallenge()
            .WithName("downloadWorkInFranceAlerts")
            .WithAuditAction(PermitAudit.ViewAlerts)
            .WithSummary("Downloads the open alerts as an Excel workbook.")
            .ProducesFile(Workbook.ContentType);
        routes
            .MapPost("alerts/sync-all", (Caller caller, PermitScheduleService schedules) =>
                StartJobAsync(
                    caller,
                    schedules,
                    PermitJobs.EvaluateAlertsJob,
                    "[Alerts] Global synchronisation launched"
                )
            )
            .AsLongRunning()
            .WithAuditAction(PermitAudit.RunSchedule)
            .RequireScope(PermitScopes.Admin)
            .WithName("syncWorkInFranceAlerts")
            .WithSummary("Re-evaluates alerts for all dossiers.");
        routes
            .MapDelete("alerts", DeleteAlertsAsync)
            .RequireScope(PermitScopes.Admin)
            .WithName("deleteWorkInFranceAlerts")
            .WithAuditAction(PermitAudit.DeleteAlerts)
            .WithSummary(
                "Deletes all alerts and their comments. "
                    + "An alert whose cause still exists is raised again when its dossier is next evaluated."
            );
        routes
            .MapPost("monthly-reports/sync-all", (Caller caller, PermitScheduleService schedules) =>
                StartJobAsync(
                    caller,
                    schedules,
                    PermitJobs.RecomputeReportsJob,
                    "[Monthly Reports] Global synchronisation launched"
                )
            )
            .AsLongRunning()
            .WithAuditAction(PermitAudit.RunSchedule)
            .RequireScope(PermitScopes.Admin)
            .WithName("syncWorkInFranceReports")
            .WithSummary("Recomputes all monthly reports.");
        routes
            .MapGet("monthly-reports/{year}/{month}/{group}/download", DownloadReportAsync)
            .RequireScope(PermitScopes.Read)
            .WithBasicChallenge()
            .WithName("downloadWorkInFranceReport")
            .WithAuditAction(PermitAudit.GetReport)
            .WithSummary("Downloads a monthly report as an Excel workbook, bringing it up to date first.")
            .ProducesFile(Workbook.ContentType);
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

    private static async Task<PushStreamHttpResult> DownloadReportAsync(
        HttpContext http,
        Caller caller,
        PermitReportService reports,
        string year,
        string month,
        string group,
        string? language,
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
        return ReportEndpoints.CreateWorkbook(http, report, language);
    }
}
