namespace Actors.Api.Tallying.Doors;

/// <summary>Chooses the session of a ticket that is issued at a door or at the desk.</summary>
internal sealed class WalkInSessions(EntryRulesLookup rules, EventSessionStore sessions, TimeProvider time)
{
    /// <summary>Returns whether a ticket without a session would be for all of them, although it is no pass.</summary>
    public async Task<bool> IsNeededAsync(string campaign, string? type)
    {
        var current = await rules.GetCurrentAsync(campaign);
        return current.Event.HasSessions && current.FindType(type) is not { IsPass: true };
    }

    /// <summary>Returns null for a pass, which is for many sessions, and if no session is running.</summary>
    /// <param name="stated">
    /// See <see cref="WalkInItem.SessionId"/>. One whose doors had not opened is ignored: a door takes no later places.
    /// </param>
    /// <param name="visitedAt">Null for now. A phone can upload long after the visit.</param>
    public async Task<Guid?> ChooseAsync(string campaign, string? type, Guid? stated, DateTimeOffset? visitedAt = null)
    {
        var current = await rules.GetCurrentAsync(campaign);
        if (stated == Guid.Empty || current.FindType(type) is { IsPass: true })
        {
            return null;
        }

        var visit = visitedAt ?? time.GetUtcNow();
        var chosen = await sessions.FindAsync(campaign, stated, CancellationToken.None);
        var isAhead = chosen?.Start > visit.AddMinutes(EventSession.MaxMarginMinutes) + ClockSkew.Tolerance;
        if ((stated is not null && !isAhead) || !current.Event.HasSessions)
        {
            return stated;
        }

        return (await sessions.FindCurrentAsync(campaign, visit, CancellationToken.None))?.Id;
    }
}
