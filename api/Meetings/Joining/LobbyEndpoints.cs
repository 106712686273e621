namespace Actors.Api.Meetings;

/// <summary>
/// Serves a meeting's lobby (waiting room) page and its data. A visitor needs the key of a personal link or of
/// the shared link. The GUID is enough only if no personal link contains it.
/// </summary>
internal static class LobbyEndpoints
{
    public static readonly Problem UnknownMeeting = new(
        "meeting_unknown",
        404,
        Translatable("There is no such meeting.")
    );

    public const string LinkHeader = "X-Meeting-Link";
    public const int MaxKeyLength = 64;

    public static readonly Problem UnknownLink = new(
        "link_unknown",
        404,
        Translatable("This meeting link is not valid.")
    );
    private static readonly Problem s_usedLink = new(
        "link_used",
        410,
        Translatable("This link has already been used. Ask the organiser for a new one.")
    );
    private static readonly Problem s_revokedLink = new(
        "link_revoked",
        410,
        Translatable("This link has been revoked. Contact the organiser.")
    );

    public static void MapLobby(this IEndpointRouteBuilder app)
    {
        app.MapGet("/api/meetings/{guid}/lobby", GetAsync).ExcludeFromDescription();
        app.MapPut("/api/meetings/{guid}/lobby/{id}", ReportVisitAsync).ExcludeFromDescription();
        app.MapDelete("/api/meetings/{guid}/lobby/{id}", EndVisitAsync).ExcludeFromDescription();
        app.MapDeclines();
        app.MapPage("/meeting/{guid}", "meeting.html");
    }

    /// <summary>Returns the lobby to a page that a person has open, records the wait, and alerts staff.</summary>
    private static async Task<IResult> ReportVisitAsync(
        HttpContext http,
        IGrainFactory grains,
        PublicUrlProvider address,
        TimeProvider time,
        string guid,
        Guid id
    )
    {
        var result = await GetAsync(http, grains, address, time, guid);
        if (result is IValueHttpResult<LobbyResponse> { Value: { IsWaiting: true } open })
        {
            await grains.GetMeetingGrain(open.Id).ReportWaitAsync(http.Request.Headers[LinkHeader].ToString());
        }

        if (result is IValueHttpResult<LobbyResponse> { Value: { IsWaitingGuest: true } lobby })
        {
            await grains.GetWaitingRoomGrain().ReportAsync(new(lobby.Id, id, lobby.GuestName, lobby.Now));
        }
        else
        {
            await EndVisitAsync(grains, guid, id);
        }

        return result;
    }

    private static async Task<IResult> EndVisitAsync(IGrainFactory grains, string guid, Guid id)
    {
        if (MeetingReference.ParseGuid(guid) is { } meeting && id != Guid.Empty)
        {
            await grains.GetWaitingRoomGrain().LeaveAsync(meeting, id);
        }

        return Results.NoContent();
    }

    private static async Task<IResult> GetAsync(
        HttpContext http,
        IGrainFactory grains,
        PublicUrlProvider address,
        TimeProvider time,
        string guid
    )
    {
        if (
            MeetingReference.ParseGuid(guid) is not { } id
            || await grains.GetMeetingGrain(id).GetPresenceAsync() is not { } presence
            || await grains.GetMeetingGrain(id).GetAsync() is not { } meeting
        )
        {
            return UnknownMeeting.ToResult();
        }

        // The link's key is sent in a header, because URLs are written to logs.
        var key = http.Request.Headers[LinkHeader].ToString();
        if (key.Length == 0 || SecretText.AreEqual(meeting.UserKey, key))
        {
            if (key.Length == 0 ? !meeting.IsOpenById() : meeting.IsInvitationOnly)
            {
                return MeetingProblems.InvitationOnly.ToResult();
            }

            return Results.Ok(
                LobbyResponse.Create(
                    meeting,
                    presence,
                    address.GetBaseUrl(http.Request),
                    time.GetUtcNow(),
                    http.GetTimeZone()
                )
            );
        }

        if (key.Length > MaxKeyLength || await grains.GetMeetingGrain(id).FindLinkAsync(key) is not { } link)
        {
            return await http.CountFailedAttemptAsync(MeetingGuesses.Meetings) is { } wait
                ? http.CreateTooManyAttemptsResult(wait)
                : UnknownLink.ToResult();
        }

        // The page of a cancelled meeting says so, whatever the state of the link.
        if (link.Revoked is not null && !meeting.IsCancelled)
        {
            return s_revokedLink.ToResult();
        }

        if (link.IsSpent && meeting.Closed is null && !await CanRejoinAsync(http, grains.GetMeetingGrain(id), key))
        {
            return s_usedLink.ToResult();
        }

        var now = time.GetUtcNow();
        var baseUrl = address.GetBaseUrl(http.Request);
        var lobby = LobbyResponse.Create(meeting, presence, baseUrl, now, http.GetTimeZone(), link);
        var hasEnded = meeting.Closed is not null || now > lobby.Closes;
        return Results.Ok(hasEnded ? lobby.WithoutDetails() : lobby);
    }

    /// <summary>A browser that BigBlueButton refused may have to wait for the host again with its used link.</summary>
    private static async Task<bool> CanRejoinAsync(HttpContext http, IMeetingGrain meeting, string key)
    {
        if (VisitorCookie.FindHash(http, key) is not { } visitor)
        {
            return false;
        }

        var preview = await meeting.JoinByLinkAsync(new(key, visitor, Confirms: false, IsPreview: true));
        return preview.Outcome.Status is not MeetingStatus.Used;
    }
}
