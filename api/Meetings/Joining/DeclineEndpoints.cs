namespace Actors.Api.Meetings;

/// <summary>The lobby page's button "I cannot come". No GET changes the answer, so a mail scanner cannot.</summary>
internal static class DeclineEndpoints
{
    private static readonly Problem s_notDeclinable = new(
        "not_declinable",
        409,
        Translatable("Your answer can no longer be changed here. Contact the person who invited you.")
    );

    public static void MapDeclines(this IEndpointRouteBuilder app)
    {
        app.MapPost("/api/meetings/{guid}/decline", (HttpContext http, IGrainFactory grains, string guid) =>
                AnswerAsync(http, grains, guid, isDeclined: true)
            )
            .ExcludeFromDescription();
        app.MapDelete("/api/meetings/{guid}/decline", (HttpContext http, IGrainFactory grains, string guid) =>
                AnswerAsync(http, grains, guid, isDeclined: false)
            )
            .ExcludeFromDescription();
    }

    private static async Task<IResult> AnswerAsync(HttpContext http, IGrainFactory grains, string guid, bool isDeclined)
    {
        var key = http.Request.Headers[LobbyEndpoints.LinkHeader].ToString();
        var status =
            MeetingReference.ParseGuid(guid) is { } id && key.Length is > 0 and <= LobbyEndpoints.MaxKeyLength
                ? await grains.GetMeetingGrain(id).SetDeclinedAsync(key, isDeclined)
                : LinkStatus.UnknownLink;
        if (status is not LinkStatus.UnknownLink)
        {
            return status is LinkStatus.Done ? Results.NoContent() : s_notDeclinable.ToResult();
        }

        return await http.CountFailedAttemptAsync(MeetingGuesses.Meetings) is { } wait
            ? http.CreateTooManyAttemptsResult(wait)
            : LobbyEndpoints.UnknownLink.ToResult();
    }
}
