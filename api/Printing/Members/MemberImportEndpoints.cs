using Actors.Api.Importing;

namespace Actors.Api.Printing;

/// <summary>The endpoint that imports print members from a CSV or Excel file.</summary>
internal static class MemberImportEndpoints
{
    public static void MapMemberImport(this IEndpointRouteBuilder api) =>
        api.MapPost("/members/import", ImportMembersAsync)
            .AcceptsImportFile()
            .RequireScope(PrintScopes.UserCreate)
            .RequireScope(PrintScopes.UserUpdate)
            .RequireScope(PrintScopes.UserDelete)
            .WithName("importMembers")
            .WithSummary("Imports print members from the CSV, XLSX or XLS file in the body.")
            .WithDescription("A row replaces the existing member with the same union or student number.");

    private static async Task<IResult> ImportMembersAsync(
        HttpContext http,
        Caller caller,
        MemberImport members,
        [AsParameters] ImportQuery query
    )
    {
        var table = await ImportEndpoints.ReadTableAsync(http, query, MemberImport.Fields);
        var result = query.Preview is true ? MemberImport.Preview(table) : await members.ImportAsync(caller, table);
        return await ImportEndpoints.CreateResponseAsync(http, query, result);
    }
}
