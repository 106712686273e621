using Actors.Spreadsheets;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Actors.Api.Permits;

/// <summary>The endpoints that list, download, update and delete alerts.</summary>
internal static class AlertEndpoints
{
    public static void MapAlerts(this IEndpointRouteBuilder app)
    {
        app.MapGet("/api/alerts", ListAsync)
            .RequireScope(PermitScopes.Read)
            .WithName("listAlerts")
            .WithAuditAction(PermitAudit.ViewAlerts)
            .WithSummary(
                "Lists alerts, oldest first. Search by dossier ID or applicant. Filter by `group` (department), "
                    + "`code`, `open`, `handled` or `snoozed`. Sort by `dossierId`, `code`, `openedAt` or `waitingSince`."
            );
        app.MapGet("/api/alerts.xlsx", DownloadAsync)
            .RequireScope(PermitScopes.Read)
            .WithBasicChallenge()
            .WithName("downloadAlerts")
            .WithAuditAction(PermitAudit.ViewAlerts)
            .WithSummary("Downloads the open alerts as an Excel workbook.")
            .ProducesFile(Workbook.ContentType);
        app.MapDelete("/api/alerts", DeleteAllAsync)
            .RequireScope(PermitScopes.Admin)
            .WithName("deleteAlerts")
            .WithAuditAction(PermitAudit.DeleteAlerts)
            .WithSummary(
                "Deletes all alerts and their comments. It takes no filter. "
                    + "An alert whose cause still exists is raised again when its dossier is next evaluated."
            )
            .ProducesProblem(StatusCodes.Status400BadRequest);
        app.MapPatch("/api/alerts/{dossierId}/{code:int}", ChangeAsync)
            .RequireScope(PermitScopes.Write)
            .WithName("changeAlert")
            .WithAuditAction(PermitAudit.ChangeAlert)
            .WithSummary(
                "Marks an alert as handled, comments on it or snoozes it. Omitted properties are left unchanged."
            )
            .WithExample(
                """{"handled":true,"comment":"Relancé par téléphone","snoozedUntil":"2026-01-31T08:00:00Z"}"""
            );
    }

    public static async Task<PushStreamHttpResult> DownloadAsync(
        HttpContext http,
        Caller caller,
        PermitAlertService alerts,
        DossierLinkProvider linkProvider,
        string? language,
        CancellationToken cancellationToken
    )
    {
        var open = alerts.OpenAlertsAsync(caller, cancellationToken).SelectMany(page => page);
        var workbookLanguage = http.GetDocumentLanguage(language, PermitLanguage.TranslationArea);
        var links = await linkProvider.GetAsync(cancellationToken);
        return TypedResults.Stream(
            output => AlertWorkbook.WriteAsync(open, links, workbookLanguage, output, cancellationToken),
            Workbook.ContentType,
            AlertWorkbook.FileName
        );
    }

    private static async Task<NoContent> DeleteAllAsync(
        Caller caller,
        PermitAlertService alerts,
        CancellationToken cancellationToken
    )
    {
        await alerts.DeleteAlertsAsync(caller, cancellationToken);
        return TypedResults.NoContent();
    }

    private static async Task<AlertResponse> ChangeAsync(
        HttpContext http,
        Caller caller,
        PermitAlertService alerts,
        DossierLinkProvider linkProvider,
        string dossierId,
        int code,
        ChangeAlertRequest body
    )
    {
        var alert = await alerts.ChangeAlertAsync(caller, dossierId, code, body);
        var links = await linkProvider.GetAsync(http.RequestAborted);
        return AlertResponse.From(alert, dossier: null, links, http.GetStaffLanguage());
    }

    private static Task<ListPage<AlertResponse>> ListAsync(
        HttpContext http,
        Caller caller,
        PermitAlertService alerts,
        [AsParameters] ListQuery query,
        string? group,
        int? code,
        bool? open,
        bool? handled,
        bool? snoozed,
        CancellationToken cancellationToken
    ) =>
        alerts.SearchAlertsAsync(
            caller,
            new AlertSearch(group, (AlertCode?)code, open, handled, snoozed),
            query,
            http.GetStaffLanguage(),
            cancellationToken
        );
}
