using Microsoft.AspNetCore.Http.HttpResults;

namespace Actors.Api.Permits;

/// <summary>The endpoints that add and remove the terms of permits.</summary>
internal static class PermitRenewalEndpoints
{
    private const string TermExample = """{"starts":"2027-07-15","ends":"2028-07-14"}""";

    public static void MapPermitRenewals(this IEndpointRouteBuilder app)
    {
        app.MapPost("/api/permits/{id}/renew", RenewAsync)
            .RequireScope(PermitScopes.Read)
            .RequireScope(PermitScopes.Write)
            .WithExample(TermExample)
            .ProducesProblem(StatusCodes.Status409Conflict)
            .WithName("renewPermit")
            .WithAuditAction(PermitAudit.RenewPermit)
            .WithSummary("Adds a term to an entered or imported permit. Repeating the request changes nothing.");
        app.MapDelete("/api/permits/{id}/terms/{starts}", RemoveAsync)
            .RequireScope(PermitScopes.Write)
            .ProducesProblem(StatusCodes.Status409Conflict)
            .WithName("removePermitTerm")
            .WithAuditAction(PermitAudit.RemovePermitTerm)
            .WithSummary("Removes the term that starts on this day, unless it is the only one.");
        app.MapPost("/api/permits/renew/preview", PreviewAsync)
            .AsLongRunning()
            .RequireScope(PermitScopes.Read)
            .WithExample("""{"ids":["manual_123456"]}""")
            .WithName("previewPermitRenewals")
            .WithAuditAction(PermitAudit.ViewPermits)
            .WithSummary("Proposes the next term of each permit, and changes nothing.");
        app.MapPost("/api/permits/renew", RenewManyAsync)
            .AsLongRunning()
            .RequireScope(PermitScopes.Read)
            .RequireScope(PermitScopes.Write)
            .WithExample($$"""{"permits":[{"id":"manual_123456","term":{{TermExample}} }]}""")
            .WithName("renewPermits")
            .WithAuditAction(PermitAudit.RenewPermits)
            .WithSummary("Adds a term to each permit, and reports each outcome. Repeating it changes nothing.");
    }

    private static Task<PermitResponse> RenewAsync(
        Caller caller,
        PermitRenewalService renewals,
        string id,
        RenewPermitRequest body,
        CancellationToken cancellationToken
    ) => renewals.RenewPermitAsync(caller, id, body, cancellationToken);

    private static async Task<NoContent> RemoveAsync(
        Caller caller,
        PermitRenewalService renewals,
        string id,
        string starts,
        CancellationToken cancellationToken
    )
    {
        if (!Times.TryParseDate(starts, out var day))
        {
            throw ProblemException.ForField(
                "starts",
                Translatable("The first day of the permit is missing or invalid.")
            );
        }

        await renewals.RemovePermitTermAsync(caller, id, day, cancellationToken);
        return TypedResults.NoContent();
    }

    private static Task<PermitRenewals> PreviewAsync(
        Caller caller,
        PermitRenewalService renewals,
        RenewalPreviewRequest body,
        CancellationToken cancellationToken
    ) => renewals.PreviewRenewalsAsync(caller, body, cancellationToken);

    private static Task<PermitRenewals> RenewManyAsync(
        Caller caller,
        PermitRenewalService renewals,
        RenewPermitsRequest body
    ) => renewals.RenewPermitsAsync(caller, body);
}
