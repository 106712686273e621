using Microsoft.AspNetCore.Http.HttpResults;

namespace Actors.Api.Tallying.Sources;

/// <summary>Endpoints that move an event to other dates.</summary>
internal static class EventMoveEndpoints
{
    public static void MapEventMoves(this IEndpointRouteBuilder app)
    {
        var campaign = app.MapGroup("/api/campaigns/{slug}")
            .RequireCampaignScope(TallyScopes.Admin)
            .WithTags("Campaigns");
        campaign
            .MapPost("move/preview", PreviewAsync)
            .ProducesProblem(StatusCodes.Status409Conflict)
            .WithName("previewCampaignMove")
            .WithAuditAction(TallyAudit.PreviewMove)
            .WithSummary("Returns what a change of dates, times or time zone would move. Changes nothing.");
        campaign
            .MapPost("move", MoveAsync)
            .ProducesProblem(StatusCodes.Status409Conflict)
            .WithName("moveCampaign")
            .WithAuditAction(TallyAudit.MoveEvent)
            .WithSummary("Changes the dates, times or time zone, and moves what depends on them.")
            .WithDescription(
                "Holders and the waiting list get an email, unless `notify` is false. "
                    + "The response is 202 if the work continues in the background. The request can be repeated."
            );
        campaign
            .MapGet("move", (Caller caller, EventMoveService moves, string slug, CancellationToken cancellationToken) =>
                moves.GetProgressAsync(caller, slug, cancellationToken)
            )
            .WithName("getCampaignMove")
            .WithSummary("Returns whether a move is still running.");
        campaign
            .MapPost("move/notice", TellWaitingListAsync)
            .ProducesProblem(StatusCodes.Status409Conflict)
            .WithName("sendCampaignMoveNotice")
            .WithAuditAction(TallyAudit.TellWaitingList)
            .WithSummary("Emails the last change of dates or times to the waiting list, once for each address.");
    }

    private static async Task<NoContent> TellWaitingListAsync(Caller caller, EventMoveService moves, string slug)
    {
        await moves.TellWaitingListAsync(caller, slug);
        return TypedResults.NoContent();
    }

    private static Task<MovePreview> PreviewAsync(
        HttpContext http,
        Caller caller,
        EventMoveService moves,
        string slug,
        MoveEventRequest body
    )
    {
        var language = http.GetStaffApiLanguage();
        return moves.PreviewAsync(caller, slug, body, language, http.RequestAborted);
    }

    private static async Task<Results<Ok<MoveProgress>, Accepted<MoveProgress>>> MoveAsync(
        Caller caller,
        EventMoveService moves,
        string slug,
        MoveEventRequest body
    )
    {
        var progress = await moves.MoveEventAsync(caller, slug, body);
        return progress.IsRunning
            ? TypedResults.Accepted($"/api/campaigns/{slug}/move", progress)
            : TypedResults.Ok(progress);
    }
}
