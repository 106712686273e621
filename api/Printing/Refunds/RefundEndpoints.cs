namespace Actors.Api.Printing;

/// <summary>The routes with which a visitor asks for a refund, and staff answer.</summary>
internal static class RefundEndpoints
{
    public static void MapRefunds(this IEndpointRouteBuilder api)
    {
        api.MapGroup("/files/{pin}")
            .RequireKnownPin()
            .MapPut("missing-prints/{printId}", ReportMissingAsync)
            .WithName("reportMissingPrint")
            .WithSummary(
                "Reports that one of the file's `prints` did not come out. Cancels it if it has not begun, "
                    + "and otherwise asks staff for a refund. Idempotent."
            )
            .WithDescription("Requires the owner's surname and number, or the key of the guest who sent the file.")
            .Produces<MissingPrintOutcome>()
            .ProducesProblem(StatusCodes.Status403Forbidden)
            .ProducesProblem(StatusCodes.Status409Conflict);
        var desk = api.MapGroup("/desk/refund-requests").RequireScope(PrintScopes.FileService);
        desk.MapGet("", SearchAsync)
            .WithName("searchRefundRequests")
            .WithAuditAction(PrintAudit.ViewRefundRequests)
            .WithSummary(
                "Searches the open requests for refunds by surname, oldest first. "
                    + "With `answered=true`, searches the others, newest first."
            );
        desk.MapPost("{printId}/grant", GrantAsync)
            .WithName("grantRefundRequest")
            .WithAuditAction(PrintAudit.RefundPrint)
            .Produces(StatusCodes.Status204NoContent)
            .WithSummary("Refunds the print, and cancels it if it is unfinished. Idempotent.");
        desk.MapPost("{printId}/decline", DeclineAsync)
            .WithName("declineRefundRequest")
            .WithAuditAction(PrintAudit.DeclineRefund)
            .Produces(StatusCodes.Status204NoContent)
            .ProducesProblem(StatusCodes.Status409Conflict)
            .WithSummary("Declines a request for a refund. Idempotent. Answers 409 if it was granted.");
        api.MapGet("/members/by-id/{memberId}/prints", ListMemberPrintsAsync)
            .RequireScope(PrintScopes.UserUpdate)
            .WithName("listMemberPrints")
            .WithAuditAction(PrintAudit.ViewMembers)
            .WithSummary("Returns a member's prints with their refunds, newest first.");
    }

    private static async Task<IResult> ReportMissingAsync(
        string pin,
        Guid printId,
        MissingPrintReport body,
        HttpContext http,
        IGrainFactory grains,
        MemberLookup members,
        GuestFiles guests,
        MissingPrints missingPrints
    )
    {
        if (await grains.GetPrintFileGrain(pin).GetAsync() is not { } file)
        {
            return PrintProblems.UnknownPin.ToResult();
        }

        // The PIN is not enough, because its owner may have shared it.
        var isOwner = file.IsGuest && await guests.AreAllOwnAsync(http, [pin]);
        if (file.Owner is { } owner && body is { Surname: { } surname, Number: { } number })
        {
            var (wait, member, _) = await members.FindAsync(http, surname, number);
            if (wait is { } retryAfter)
            {
                return http.CreateTooManyAttemptsResult(retryAfter);
            }

            isOwner = member?.Id == owner.Id;
        }

        return isOwner
            ? Results.Ok(await missingPrints.ReportAsync(file, printId, http.RequestAborted))
            : PrintProblems.NotThePrintsOwner.ToResult();
    }

    private static Task<ListPage<HelpDeskRefundRequest>> SearchAsync(
        [AsParameters] ListQuery query,
        bool? answered,
        Caller caller,
        RefundService refunds,
        CancellationToken cancellationToken
    ) => refunds.SearchRequestsAsync(caller, query, answered is true, cancellationToken);

    private static async Task<IResult> GrantAsync(
        Guid printId,
        Caller caller,
        RefundService refunds,
        CancellationToken cancellationToken
    )
    {
        await refunds.GrantAsync(caller, printId, cancellationToken);
        return Results.NoContent();
    }

    private static async Task<IResult> DeclineAsync(
        Guid printId,
        Caller caller,
        RefundService refunds,
        CancellationToken cancellationToken
    )
    {
        await refunds.DeclineAsync(caller, printId, cancellationToken);
        return Results.NoContent();
    }

    private static Task<ListPage<FilePrint>> ListMemberPrintsAsync(
        long memberId,
        [AsParameters] ListQuery query,
        Caller caller,
        RefundService refunds,
        CancellationToken cancellationToken
    ) => refunds.ListMemberPrintsAsync(caller, memberId, query, cancellationToken);
}

/// <summary>Identifies the member who reports a missing print. A guest sends an empty object.</summary>
public sealed record MissingPrintReport(
    [property: StringLength(MemberEndpoints.MaxTextLength)] string? Surname = null,
    [property: StringLength(MemberEndpoints.MaxTextLength)] string? Number = null
);
