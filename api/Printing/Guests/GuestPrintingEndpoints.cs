namespace Actors.Api.Printing;

/// <summary>The routes with which staff manage guest printing.</summary>
internal static class GuestPrintingEndpoints
{
    public static void MapGuestPrinting(this IEndpointRouteBuilder api)
    {
        api.MapGet("/guests", (Caller caller, GuestPrintingService guests, CancellationToken cancellationToken) =>
                guests.GetStatusAsync(caller, cancellationToken)
            )
            .RequireScope(PrintScopes.UserUpdate)
            .WithName("getGuestPrinting")
            .WithSummary("Returns the settings of guest printing and today's usage.");
        api.MapPut("/guests", SaveAsync)
            .RequireScope(PrintScopes.UserUpdate)
            .WithName("saveGuestPrinting")
            .WithAuditAction(PrintAudit.SaveGuestPrinting)
            .WithSummary("Switches guest printing on or off, and sets its daily sheet limits.")
            .Produces(StatusCodes.Status204NoContent);
    }

    private static async Task<IResult> SaveAsync(
        GuestSettings body,
        Caller caller,
        GuestPrintingService guests,
        CancellationToken cancellationToken
    )
    {
        await guests.SaveGuestPrintingAsync(caller, body, cancellationToken);
        return Results.NoContent();
    }
}
