using Microsoft.AspNetCore.Http.HttpResults;

namespace Actors.Api.Permits;

/// <summary>The endpoints that name the office's own details.</summary>
internal static class OfficeDetailEndpoints
{
    public static void MapOfficeDetails(this IEndpointRouteBuilder app)
    {
        app.MapGet("/api/permits/details", ListAsync)
            .RequireScope(PermitScopes.Read)
            .WithName("listPermitDetails")
            .WithSummary("Lists the office's own details. Their IDs are the keys of a permit's `details`.");
        app.MapGet("/api/permits/details/{id}", GetAsync)
            .RequireScope(PermitScopes.Read)
            .WithName("getPermitDetail")
            .WithSummary("Returns one of the office's own details.");
        app.MapPut("/api/permits/details/{id}", SaveAsync)
            .RequireScope(PermitScopes.Admin)
            .WithExample("""{"name":"Number plate","audience":"staff"}""")
            .WithName("savePermitDetail")
            .WithAuditAction(PermitAudit.SavePermitDetail)
            .WithSummary(
                "Creates or changes a detail. All permits can have 8, and each kind 8 more. The ID has lower-case letters and digits."
            );
        app.MapDelete("/api/permits/details/{id}", DeleteAsync)
            .RequireScope(PermitScopes.Admin)
            .WithName("deletePermitDetail")
            .WithAuditAction(PermitAudit.DeletePermitDetail)
            .WithSummary("Deletes a detail, and its value in every permit.");
    }

    private static async Task<ListPage<OfficeDetail>> ListAsync(
        Caller caller,
        PermitOfficeService office,
        [AsParameters] PageQuery query,
        CancellationToken cancellationToken
    ) => (await office.ListDetailsAsync(caller, cancellationToken)).Page(query);

    private static async Task<OfficeDetail> GetAsync(
        Caller caller,
        PermitOfficeService office,
        string id,
        CancellationToken cancellationToken
    )
    {
        var details = await office.ListDetailsAsync(caller, cancellationToken);
        return details.FirstOrDefault(detail => detail.Id == id) ?? throw new ProblemException(Problem.NotFound);
    }

    private static async Task<Results<Created<OfficeDetail>, Ok<OfficeDetail>>> SaveAsync(
        Caller caller,
        PermitOfficeService office,
        string id,
        OfficeDetailRequest body,
        CancellationToken cancellationToken
    )
    {
        var (detail, isNew) = await office.SavePermitDetailAsync(caller, id, body, cancellationToken);
        return isNew
            ? TypedResults.Created($"/api/permits/details/{Uri.EscapeDataString(id)}", detail)
            : TypedResults.Ok(detail);
    }

    private static async Task<NoContent> DeleteAsync(Caller caller, PermitOfficeService office, string id)
    {
        await office.DeletePermitDetailAsync(caller, id);
        return TypedResults.NoContent();
    }
}
