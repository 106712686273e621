using Actors.Webhooks;

namespace Actors.Meetings;

/// <summary>Decides which webhook event reports a change of a meeting's state.</summary>
internal static class MeetingEventRules
{
    /// <summary>Returns the one event type that says most about the change, or null if it has none.</summary>
    /// <param name="entries">What the change adds to the history.</param>
    public static ChangeEventType<ChangedMeeting>? FindType(
        MeetingState old,
        MeetingState next,
        IReadOnlyList<HistoryEntry> entries
    )
    {
        if (next.Meeting is null)
        {
            return next.ErasedAt is null ? MeetingEventTypes.Deleted : MeetingEventTypes.Erased;
        }

        // A guest can change her answer without limit, so DeclineReporter reports it, at a limited rate.
        var kinds = entries
            .Where(entry => entry.Actor.Kind is not ActorKind.Guest)
            .Select(entry => entry.Kind)
            .ToHashSet(StringComparer.Ordinal);
        var replacesHostLink = next.HostLinkRenewals != old.HostLinkRenewals;
        return kinds switch
        {
            _ when kinds.Contains(MeetingChangeKinds.Created) => MeetingEventTypes.Created,
            _ when kinds.Contains(MeetingChangeKinds.Cancelled) => MeetingEventTypes.Cancelled,
            _ when kinds.Contains(MeetingChangeKinds.Closed) => MeetingEventTypes.Closed,
            _ when kinds.Contains(MeetingChangeKinds.Moved) => MeetingEventTypes.Moved,
            { Count: > 0 } when replacesHostLink && IsTakenOver(old, entries[0].Actor) => MeetingEventTypes.HandedOver,
            _ => kinds.Count > 0 || replacesHostLink ? MeetingEventTypes.Changed : null,
        };
    }

    /// <summary>Choosing a meeting's first host also replaces the shared host link, but takes it from no one.</summary>
    private static bool IsTakenOver(MeetingState old, Actor actor) =>
        actor.Via is ParentOperation.HandOver
        || old.Meeting?.Content.AgentFullName is not null
        || old.Links.Exists(link => link.Content.Role is MeetingRole.Agent && !link.IsOwnHostLink());
}
