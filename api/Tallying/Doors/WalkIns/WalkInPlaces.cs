namespace Actors.Api.Tallying.Doors;

/// <summary>Finds out whether a door or the desk must be warned that a walk-in's session is full.</summary>
internal sealed partial class WalkInPlaces(
    IGrainFactory grains,
    EventSessionStore sessions,
    SessionPlaceStore places,
    EntryRulesLookup rules,
    IOptions<TallyingOptions> options,
    TimeProvider time,
    ILogger<WalkInPlaces> logger
)
{
    /// <summary>Returns the session's figures if one more walk-in would overbook it, or else null.</summary>
    public Task<FullSession?> FindFullAsync(string campaign, Guid? sessionId) =>
        TryCountAsync(campaign, sessionId, issued: [], joining: 1);

    /// <summary>Returns the session's figures if it is overbooked now that walk-ins are issued, or else null.</summary>
    public Task<FullSession?> FindOverbookedAsync(string campaign, Guid? sessionId, IReadOnlyList<Guid> issued) =>
        TryCountAsync(campaign, sessionId, issued, joining: 0);

    /// <summary>A failure loses only the warning, so that it cannot keep a ticket from being confirmed.</summary>
    private async Task<FullSession?> TryCountAsync(
        string campaign,
        Guid? sessionId,
        IReadOnlyList<Guid> issued,
        int joining
    )
    {
        try
        {
            return await CountAsync(campaign, sessionId, issued, joining).WaitAsync(options.Value.CallTimeout, time);
        }
        catch (Exception exception) when (exception is not OutOfMemoryException)
        {
            LogNotCounted(exception, campaign);
            return null;
        }
    }

    private async Task<FullSession?> CountAsync(
        string campaign,
        Guid? sessionId,
        IReadOnlyList<Guid> issued,
        int joining
    )
    {
        var session = await sessions.FindAsync(campaign, sessionId, CancellationToken.None);
        if (session is not { Places: { } limit })
        {
            return null;
        }

        var counts = await grains.GetSignUpGrain(campaign).GetSessionPlacesAsync([session.Id]);
        if (counts.GetValueOrDefault(session.Id)?.Total is not { } count || count.CountTaken() + joining <= limit)
        {
            return null;
        }

        var current = await rules.GetCurrentAsync(campaign);
        var awaited = await places.CountAwaitedAsync(campaign, current, session, issued, CancellationToken.None);
        return new(limit, count.CountTaken(), awaited + count.CountPromised());
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "Could not count the places for a walk-in of {Campaign}.")]
    private partial void LogNotCounted(Exception exception, string campaign);
}
