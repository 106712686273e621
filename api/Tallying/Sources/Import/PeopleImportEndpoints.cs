using Actors.Api.Importing;
using Actors.Spreadsheets;

namespace Actors.Api.Tallying.Sources;

/// <summary>The endpoints that import attendees from a CSV or Excel file.</summary>
internal static class PeopleImportEndpoints
{
    public static void MapPeopleImport(this IEndpointRouteBuilder app)
    {
        app.MapPost("/api/campaigns/{slug}/import", ImportPeopleAsync)
            .RequireCampaignScope(TallyScopes.Write)
            .AcceptsImportFile()
            .ProducesProblem(StatusCodes.Status409Conflict)
            .WithTags("Certificates")
            .WithName("importPeople")
            .WithAuditAction(TallyAudit.ImportPeople)
            .WithSummary("Imports attendees from the CSV, XLSX or XLS file in the body, and updates existing ones.")
            .WithDescription(
                "With `preview=true`, nothing is stored. "
                    + "A file that raises questions is refused with `questions_open` until they are answered."
            );
        app.MapPost("/api/campaigns/{slug}/import/refused.xlsx", ExportRefusedAsync)
            .RequireCampaignScope(TallyScopes.Write)
            .AcceptsImportFile()
            .ProducesFile(Workbook.ContentType)
            .ProducesProblem(StatusCodes.Status409Conflict)
            .WithTags("Certificates")
            .WithName("exportRefusedPeople")
            .WithAuditAction(TallyAudit.PreviewImport)
            .WithSummary("Returns the rows that an import of the file would refuse, as a workbook. Nothing is stored.");
        app.MapGet("/api/campaigns/{slug}/import", GetProgressAsync)
            .RequireCampaignScope(TallyScopes.Write)
            .WithTags("Certificates")
            .WithName("getImportProgress")
            .WithSummary("Returns how many rows the campaign's latest file import has saved.")
            .WithDescription("To resume an import that has not finished and makes no progress, send the file again.");
    }

    private static async Task<ImportResponse> ImportPeopleAsync(
        HttpContext http,
        Caller caller,
        PeopleImport people,
        string slug,
        [AsParameters] ImportQuery query,
        bool preview = false
    )
    {
        var fields = await people.ListFieldsAsync(caller, slug, http.RequestAborted);
        var table = await ImportEndpoints.ReadTableAsync(http, query, fields);
        var result = preview
            ? await people.PreviewAsync(caller, slug, table, http.RequestAborted)
            : await people.ImportPeopleAsync(caller, slug, table, progress: null, http.RequestAborted);
        return ImportEndpoints.CreateResponse(http, result);
    }

    private static async Task<IResult> ExportRefusedAsync(
        HttpContext http,
        Caller caller,
        PeopleImport people,
        string slug,
        [AsParameters] ImportQuery query
    )
    {
        var fields = await people.ListFieldsAsync(caller, slug, http.RequestAborted);
        var table = await ImportEndpoints.ReadTableAsync(http, query, fields);
        var result = await people.PreviewAsync(caller, slug, table, http.RequestAborted);
        return await ImportEndpoints.ExportRefusedAsync(http, result);
    }

    private static async Task<ImportProgress> GetProgressAsync(
        Caller caller,
        PeopleImport people,
        string slug,
        CancellationToken cancellationToken
    ) =>
        await people.FindProgressAsync(caller, slug, cancellationToken) ?? throw new ProblemException(Problem.NotFound);
}
