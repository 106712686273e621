namespace Actors.Api.Tallying.Doors;

/// <summary>Chooses the session of a ticket that is issued at a door or at the desk.</summary>
internal sealed class WalkInSessions(EntryRulesLookup rules, EventSessionStore sessions, TimeProvider time)
{
    /// <summary>Returns null for a pass, which is for many sessions, and if no session is running.</summary>
    /// <param name="stated">See <see cref="WalkInItem.SessionId"/>. A phone can upload long after the visit.</param>
    public async Task<Guid?> ChooseAsync(string campaign, string? type, Guid? stated)
    {
        var current = await rules.GetCurrentAsync(campaign);
        if (stated == Guid.Empty || current.FindType(type) is { IsPass: true })
        {
            return null;
        }

        if (stated is not null || !current.Event.HasSessions)
        {
            return stated;
        }

        return (await sessions.FindCurrentAsync(campaign, time.GetUtcNow(), CancellationToken.None))?.Id;
    }
}
