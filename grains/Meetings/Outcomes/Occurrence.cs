namespace Actors.Meetings;

/// <summary>A date of a meeting that was over when the meeting was moved, with what was true then.</summary>
/// <param name="Number">Counts the meeting's occurrences from 1.</param>
/// <param name="Opening">From when coming counted.</param>
/// <param name="End">The planned end, or the time of the move if that was earlier.</param>
/// <param name="Links">
/// The numbers of the personal links that it had. Names stay in the links, for an erasure to find.
/// </param>
/// <param name="Outcome">The outcome that lists show.</param>
/// <param name="Counted">The outcome in the totals, which differs after an erasure.</param>
/// <param name="IsAnnounced">Whether the webhook event for <paramref name="Counted"/> has been queued.</param>
[GenerateSerializer, Immutable, Alias("actors.meetings.occurrence")]
internal sealed record Occurrence(
    int Number,
    string Name,
    DateTimeOffset Opening,
    DateTimeOffset Start,
    DateTimeOffset End,
    string Server,
    ImmutableArray<int> Links,
    MeetingOutcome Outcome,
    MeetingOutcome Counted,
    bool IsAnnounced
)
{
    /// <summary>The most that a meeting keeps. Older ones stay in the totals.</summary>
    public const int MaxCount = 500;

    /// <summary>
    /// Returns the state with the current date among the earlier occurrences, and no evidence for the next.
    /// </summary>
    /// <param name="ended">The state as if it had been closed now, with its evidence completed.</param>
    public static MeetingState Append(MeetingState state, MeetingState ended, TimeZoneInfo zone, DateTimeOffset now)
    {
        var meeting = state.GetMeeting();
        var rules = new OutcomeRules(ended, zone);
        var end = rules.Hours.End ?? now;
        var outcome = rules.Decide();
        var counted = rules.FindCounted(now) ?? outcome;
        var links = state.Links.Where(link => link.Revoked is null || link.HolderLeft > end);
        var occurrence = new Occurrence(
            state.LastOccurrence + 1,
            meeting.Content.Name,
            rules.Opening,
            rules.Hours.Start,
            end,
            ended.Evidence.Server ?? meeting.Server,
            [.. links.Select(link => link.Number)],
            outcome,
            counted,
            IsAnnounced: counted == state.Evidence.Announced
        );
        return state with
        {
            Occurrences = [.. state.Occurrences.Append(occurrence).TakeLast(MaxCount)],
            LastOccurrence = occurrence.Number,
            Evidence = new(ended.Evidence.Visits, Since: now),
        };
    }

    /// <summary>Returns the occurrence without an erased person. It then no longer says whether a guest came.</summary>
    public Occurrence Without(StoredLink link)
    {
        var isAboutGuest =
            link.Content.Role is MeetingRole.User
            && Links.Contains(link.Number)
            && Outcome is not (MeetingOutcome.Held or MeetingOutcome.Cancelled);
        return this with
        {
            Links = Links.Remove(link.Number),
            Outcome = isAboutGuest ? MeetingOutcome.Unknown : Outcome,
        };
    }
}
