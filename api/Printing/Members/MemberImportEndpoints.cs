using Actors.Api.Importing;
using Actors.Spreadsheets;

namespace Actors.Api.Printing;

/// <summary>The endpoints that import print members from a CSV or Excel file.</summary>
internal static class MemberImportEndpoints
{
    public static void MapMemberImport(this IEndpointRouteBuilder api)
    {
        var members = api.MapGroup("/members")
            .RequireScope(PrintScopes.UserCreate)
            .RequireScope(PrintScopes.UserUpdate)
            .RequireScope(PrintScopes.UserDelete);
        members
            .MapPost("import", ImportMembersAsync)
            .AcceptsImportFile()
            .WithName("importMembers")
            .WithSummary("Imports print members from the CSV, XLSX or XLS file in the body.")
            .WithDescription(
                "A row replaces the existing member with the same union or student number. "
                    + "A different surname raises a question. The answers `leftOut:block` and `absent:block` set the "
                    + "limit of former members to 0, and `blocked:unblock` removes it for imported members. "
                    + "`unused:remove` deletes the absent members who have no files, prints or personal printers. "
                    + "With `preview=true`, nothing is stored."
            );
        members
            .MapPost("import/refused.xlsx", ExportRefusedAsync)
            .AcceptsImportFile()
            .ProducesFile(Workbook.ContentType)
            .WithName("exportRefusedMembers")
            .WithSummary("Returns the rows that an import of the file would refuse, as a workbook. Nothing is stored.");
    }

    private static async Task<ImportResponse> ImportMembersAsync(
        HttpContext http,
        Caller caller,
        MemberImport members,
        [AsParameters] ImportQuery query,
        bool preview = false
    )
    {
        var table = await ImportEndpoints.ReadTableAsync(http, query, MemberImport.Fields);
        var result = preview
            ? await members.PreviewAsync(caller, table, http.RequestAborted)
            : await members.ImportAsync(caller, table);
        return ImportEndpoints.CreateResponse(http, result);
    }

    private static async Task<IResult> ExportRefusedAsync(
        HttpContext http,
        Caller caller,
        MemberImport members,
        [AsParameters] ImportQuery query
    )
    {
        var table = await ImportEndpoints.ReadTableAsync(http, query, MemberImport.Fields);
        return await ImportEndpoints.ExportRefusedAsync(
            http,
            await members.PreviewAsync(caller, table, http.RequestAborted)
        );
    }
}
