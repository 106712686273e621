using Microsoft.AspNetCore.Http.HttpResults;

namespace Actors.Api.Permits;

/// <summary>The endpoints that define the office's kinds of permit.</summary>
internal static class PermitKindEndpoints
{
    public static void MapPermitKinds(this IEndpointRouteBuilder app)
    {
        app.MapGet("/api/permits/kinds", ListAsync)
            .RequireScope(PermitScopes.Read)
            .WithName("listPermitKinds")
            .WithSummary("Lists the kinds of permit by name. Their IDs are the values of a permit's `kind`.");
        app.MapGet("/api/permits/kinds/{id}", GetAsync)
            .RequireScope(PermitScopes.Read)
            .WithName("getPermitKind")
            .WithSummary("Returns a kind of permit.");
        app.MapPut("/api/permits/kinds/{id}", SaveAsync)
            .RequireScope(PermitScopes.Admin)
            .WithExample("""{"name":"Terrace","months":12}""")
            .WithName("savePermitKind")
            .WithAuditAction(PermitAudit.SavePermitKind)
            .WithSummary(
                "Creates or replaces a kind, and changes no permit. The ID has lower-case letters and digits."
            );
        app.MapDelete("/api/permits/kinds/{id}", RemoveAsync)
            .RequireScope(PermitScopes.Admin)
            .WithName("removePermitKind")
            .WithAuditAction(PermitAudit.RemovePermitKind)
            .WithSummary("Removes a kind. If permits have it, they keep it, and it stays listed with `isRemoved`.");
    }

    private static async Task<ListPage<PermitKind>> ListAsync(
        Caller caller,
        PermitKindService kinds,
        [AsParameters] PageQuery query,
        CancellationToken cancellationToken
    ) => (await kinds.ListKindsAsync(caller, cancellationToken)).Page(query);

    private static async Task<PermitKind> GetAsync(
        Caller caller,
        PermitKindService kinds,
        string id,
        CancellationToken cancellationToken
    ) =>
        (await kinds.ListKindsAsync(caller, cancellationToken)).Find(id)
        ?? throw new ProblemException(Problem.NotFound);

    private static async Task<Results<Created<PermitKind>, Ok<PermitKind>>> SaveAsync(
        Caller caller,
        PermitKindService kinds,
        string id,
        PermitKindRequest body,
        CancellationToken cancellationToken
    )
    {
        var (kind, isNew) = await kinds.SavePermitKindAsync(caller, id, body, cancellationToken);
        return isNew
            ? TypedResults.Created($"/api/permits/kinds/{Uri.EscapeDataString(id)}", kind)
            : TypedResults.Ok(kind);
    }

    private static async Task<NoContent> RemoveAsync(
        Caller caller,
        PermitKindService kinds,
        string id,
        CancellationToken cancellationToken
    )
    {
        await kinds.RemovePermitKindAsync(caller, id, cancellationToken);
        return TypedResults.NoContent();
    }
}
