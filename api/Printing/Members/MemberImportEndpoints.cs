using Actors.Api.Importing;
using Actors.Importing;
using Actors.Spreadsheets;

namespace Actors.Api.Printing;

/// <summary>The endpoints that import print members from a CSV or Excel file.</summary>
internal static class MemberImportEndpoints
{
    public static void MapMemberImport(this IEndpointRouteBuilder api)
    {
        var members = api.MapGroup("")
            .RequireScope(PrintScopes.UserCreate)
            .RequireScope(PrintScopes.UserUpdate)
            .RequireScope(PrintScopes.UserDelete);
        members
            .MapPost("/members/import", ImportMembersAsync)
            .AcceptsImportFile()
            .ProducesProblem(StatusCodes.Status409Conflict)
            .WithName("importMembers")
            .WithAuditAction(PrintAudit.ImportMembers)
            .WithSummary("Imports print members from the CSV, XLSX or XLS file in the body.")
            .WithDescription(
                "A row replaces the existing member with the same union or student number. "
                    + "A different surname, a column of full names and a number that may be a correction raise "
                    + "questions. The answers `leftOut:block` and `absent:block` set the limit of former members to 0, "
                    + "until a file has their row again. `blocked:unblock` lifts the other blocks of imported members. "
                    + "`unused:remove` deletes the absent members who have no files, prints or personal printers. "
                    + "Rows are saved in batches. After an interruption, send the same file again. "
                    + "With `preview=true`, nothing is stored."
            );
        members
            .MapPost("/members/import/refused.xlsx", ExportRefusedAsync)
            .AcceptsImportFile()
            .ProducesFile(Workbook.ContentType)
            .WithName("exportRefusedMembers")
            .WithAuditAction(PrintAudit.PreviewImport)
            .WithSummary("Returns the rows that an import of the file would refuse, as a workbook. Nothing is stored.");
        members
            .MapGet("/member-imports", ListAsync)
            .WithName("listMemberImports")
            .WithSummary("Lists the imports of members that can be undone, newest first.");
        members
            .MapPost("/member-imports/{importId}/undo", UndoAsync)
            .WithName("undoMemberImport")
            .WithAuditAction(PrintAudit.UndoMemberImport)
            .WithSummary("Removes the members that an import added, and restores those that it changed or removed.")
            .WithDescription(
                "Members who were changed since are kept, and so are added members who have files, prints or "
                    + "personal printers. An interrupted undo finishes by itself."
            );
    }

    private static async Task<ListPage<UndoableImport>> ListAsync(
        Caller caller,
        MemberImportService members,
        [AsParameters] PageQuery query,
        CancellationToken cancellationToken
    ) => (await members.ListImportsAsync(caller, cancellationToken)).Page(query);

    private static async Task<UndoneMemberImport> UndoAsync(
        Caller caller,
        MemberImportService members,
        string importId
    ) =>
        Guid.TryParse(importId, out var id)
            ? new(await members.UndoMemberImportAsync(caller, id))
            : throw new ProblemException(Problem.NotFound);

    private static async Task<ImportResponse> ImportMembersAsync(
        HttpContext http,
        Caller caller,
        MemberImportService members,
        [AsParameters] ImportQuery query,
        bool preview = false
    )
    {
        var table = await ImportEndpoints.ReadTableAsync(http, query, MemberColumns.All);
        var result = preview
            ? await members.PreviewAsync(caller, table, http.RequestAborted)
            : await members.ImportAsync(caller, table, progress: null);
        return ImportEndpoints.CreateResponse(http, result);
    }

    private static async Task<IResult> ExportRefusedAsync(
        HttpContext http,
        Caller caller,
        MemberImportService members,
        [AsParameters] ImportQuery query
    )
    {
        var table = await ImportEndpoints.ReadTableAsync(http, query, MemberColumns.All);
        return await ImportEndpoints.ExportRefusedAsync(
            http,
            await members.PreviewAsync(caller, table, http.RequestAborted)
        );
    }
}

/// <summary>The result of undoing an import of members.</summary>
/// <param name="Count">The number of members that were removed or restored. It is 0 if the request is repeated.</param>
internal sealed record UndoneMemberImport(int Count);
