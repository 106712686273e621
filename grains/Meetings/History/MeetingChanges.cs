using static Actors.Meetings.MeetingChangeKinds;

namespace Actors.Meetings;

/// <summary>Turns a change of a meeting's state into the entries of its history and its webhook event.</summary>
/// <remarks>It compares the states, so no command can change a meeting without them.</remarks>
internal sealed class MeetingChanges(Guid meetingId, Actor actor, TimeZoneInfo zone, DateTimeOffset now)
{
    /// <summary>Returns the next state with its entries and its event, so that one write stores all three.</summary>
    /// <param name="reason">Staff's note on the change, or null.</param>
    public MeetingState Record(MeetingState old, MeetingState next, string? reason = null)
    {
        List<HistoryEntry> entries = next.Meeting is { } meeting
            ? [.. ListOwnChanges(old, next, meeting), .. ListLinkChanges(old, next)]
            : [];
        if (FindEvent(old, next, entries) is { } change)
        {
            // The state of a deleted meeting starts empty, so take the earlier events from the old one.
            next = next with { PendingEvents = [.. old.PendingEvents ?? [], change] };
        }

        return entries.Count == 0
            ? next
            : next with
            {
                PendingHistory =
                [
                    .. next.PendingHistory ?? [],
                    .. entries.Select(entry => entry with { Reason = reason }),
                ],
            };
    }

    private PendingEvent? FindEvent(MeetingState old, MeetingState next, List<HistoryEntry> entries)
    {
        if (
            (next.Meeting ?? old.Meeting) is not { IsSample: false } meeting
            || MeetingEventRules.FindType(old, next, entries) is not { } type
        )
        {
            return null;
        }

        var author = entries.Find(entry => entry.Actor.Kind is not ActorKind.Guest)?.Actor ?? actor;
        return new(Guid.NewGuid(), type.Name, now, author.Kind, actor.Via, ChangedMeeting.From(meetingId, meeting));
    }

    private IEnumerable<HistoryEntry> ListOwnChanges(MeetingState old, MeetingState next, StoredMeeting meeting)
    {
        if (old.Meeting is not { } before)
        {
            yield return Create(Created, meeting.GetStartTime(zone) is { } start ? new(Start: start) : null);
            yield break;
        }

        if (!ReferenceEquals(before.Content, meeting.Content) && FindEdit(before, meeting) is { } edit)
        {
            yield return edit;
        }

        if (old.IsInvitationOnly != next.IsInvitationOnly)
        {
            yield return Create(next.IsInvitationOnly ? SharedLinkDisabled : SharedLinkEnabled);
        }

        if (before.Closed is null && meeting.Closed is not null)
        {
            yield return Create(meeting.IsCancelled ? Cancelled : Closed);
        }

        if (!ReferenceEquals(old.ErasedLinks, next.ErasedLinks))
        {
            yield return Create(ParticipantErased);
        }
    }

    private HistoryEntry? FindEdit(StoredMeeting before, StoredMeeting after)
    {
        var old = before.Content;
        var next = after.Content;
        var oldPlan = MeetingPlan.Parse(old.Metadata, zone);
        var plan = MeetingPlan.Parse(next.Metadata, zone);
        var formerStart = before.GetStartTime(zone);
        var start = after.GetStartTime(zone);
        var isMoved = start != formerStart;
        (string Name, bool IsSame)[] fields =
        [
            ("name", old.Name == next.Name),
            ("duration", oldPlan.DurationMinutes == plan.DurationMinutes),
            ("place", oldPlan.Venue == plan.Venue),
            ("prepare", oldPlan.ItemsToPrepare.SequenceEqual(plan.ItemsToPrepare, StringComparer.Ordinal)),
            ("waitForAgent", old.WaitsForAgent == next.WaitsForAgent),
            ("allowRecording", old.AllowsRecording() == next.AllowsRecording()),
            // These two shift along with the start.
            ("notBefore", isMoved || old.NotBefore == next.NotBefore),
            ("notAfter", isMoved || old.NotAfter == next.NotAfter),
        ];
        string[] changed = [.. fields.Where(item => !item.IsSame).Select(item => item.Name)];
        if (isMoved)
        {
            return Create(
                Moved,
                new(Start: start, FormerStart: formerStart, Fields: changed.Length == 0 ? null : changed)
            );
        }

        return changed.Length == 0 ? null : Create(Edited, new(Fields: changed));
    }

    /// <remarks>Joining from the console does not make a member of the team a host, so that link has no entries.</remarks>
    private IEnumerable<HistoryEntry> ListLinkChanges(MeetingState old, MeetingState next)
    {
        var before = old.Links.ToDictionary(link => link.Number);
        var isClosing = old.Meeting?.Closed != next.Meeting?.Closed;
        foreach (var link in next.Links.Where(link => !link.IsOwnHostLink()))
        {
            if (FindLinkChange(before.GetValueOrDefault(link.Number), link, isClosing) is { } entry)
            {
                yield return entry with
                {
                    Part = link.Number,
                };
            }
        }
    }

    private HistoryEntry? FindLinkChange(StoredLink? old, StoredLink link, bool isClosing)
    {
        var isHost = link.Content.Role is MeetingRole.Agent;
        if (old is null)
        {
            return Create(isHost ? HostAdded : GuestAdded);
        }

        if (old.HolderLeft is null && link.HolderLeft is { } leftAt)
        {
            // The command that notices a departure has not caused it.
            return Create(HostLeft) with { At = leftAt, Actor = Actor.Product };
        }

        if (old.Revoked is null && link.Revoked is not null && !isClosing)
        {
            return Create(isHost ? HostRemoved : GuestRemoved);
        }

        // A move ends a decline without the guest.
        if (old.Declined.HasValue != link.Declined.HasValue && old.Moves == link.Moves)
        {
            var guest = new Actor(ActorKind.Guest, Via: actor.Via);
            return Create(link.Declined is null ? DeclineWithdrawn : Declined) with { Actor = guest };
        }

        return old.Invited == link.Invited ? null : Create(InvitationQueued);
    }

    private HistoryEntry Create(string kind, HistoryDetails? details = null) =>
        new(Guid.NewGuid(), now, kind, actor) { Details = details };
}
