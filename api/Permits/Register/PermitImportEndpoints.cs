using Actors.Api.Importing;

namespace Actors.Api.Permits;

/// <summary>The endpoints that import permits from a CSV or Excel file.</summary>
internal static class PermitImportEndpoints
{
    public static void MapPermitImport(this IEndpointRouteBuilder app)
    {
        app.MapPost("/api/permits/import", ImportAsync)
            .RequireScope(PermitScopes.Read)
            .RequireScope(PermitScopes.Write)
            .AcceptsImportFile()
            .WithName("importPermits")
            .WithAuditAction(PermitAudit.ImportPermits)
            .WithSummary(
                "Imports permits from the CSV, XLSX or XLS file in the body. The request is idempotent. With "
                    + "`preview=true`, nothing is stored."
            );
        app.MapGet("/api/permits/imports", ListAsync)
            .RequireScope(PermitScopes.Write)
            .WithName("listPermitImports")
            .WithSummary("Lists the imports that can be undone, newest first.");
        app.MapPost("/api/permits/imports/{importId}/undo", UndoAsync)
            .RequireScope(PermitScopes.Write)
            .WithName("undoPermitImport")
            .WithAuditAction(PermitAudit.UndoPermitImport)
            .WithSummary(
                "Deletes the permits that an import created, and restores those that it changed. Permits that"
                    + " were corrected since are kept, and a withdrawn one is not deleted."
            );
    }

    private static async Task<ImportResponse> ImportAsync(
        HttpContext http,
        Caller caller,
        PermitImportService imports,
        [AsParameters] ImportQuery query,
        bool preview = false
    )
    {
        var fields = await imports.ListFieldsAsync(caller, http.RequestAborted);
        var table = await ImportEndpoints.ReadTableAsync(http, query, fields);
        var result = preview
            ? await imports.PreviewAsync(caller, table, http.RequestAborted)
            : await imports.ImportPermitsAsync(caller, table, progress: null);
        return ImportEndpoints.CreateResponse(http, result);
    }

    private static async Task<ListPage<PermitImportSummary>> ListAsync(
        Caller caller,
        PermitImportService imports,
        [AsParameters] PageQuery query,
        CancellationToken cancellationToken
    )
    {
        var undoable = await imports.ListImportsAsync(caller, cancellationToken);
        return undoable
            .Select(import => new PermitImportSummary(
                import.Id,
                import.ImportedAt,
                import.Count,
                import.KeptCount,
                Finished: !import.IsUnfinished
            ))
            .ToList()
            .Page(query);
    }

    private static async Task<UndonePermitImport> UndoAsync(
        Caller caller,
        PermitImportService imports,
        string importId
    ) =>
        Guid.TryParse(importId, out var id)
            ? new(await imports.UndoPermitImportAsync(caller, id))
            : throw new ProblemException(Problem.NotFound);
}

/// <summary>The result of undoing an import of permits.</summary>
/// <param name="Count">The number of permits that were deleted or restored. It is 0 if the request is repeated.</param>
internal sealed record UndonePermitImport(int Count);

/// <summary>An import of permits that can be undone.</summary>
/// <param name="Count">The number of permits whose current values come from the import.</param>
/// <param name="KeptCount">The number of its other permits. They have changed since, so an undo leaves them.</param>
/// <param name="Finished">False while it runs, and after an interruption. Sending the same file again continues it.</param>
internal sealed record PermitImportSummary(
    Guid Id,
    DateTimeOffset ImportedAt,
    long Count,
    long KeptCount,
    bool Finished
);
