namespace Actors.Tallying.Attendees;

/// <summary>Selects the roll of one zone: who is present, not checked out or missing.</summary>
/// <param name="Sessions">The sessions whose attendees are due. It is empty if the event has no sessions.</param>
public sealed record RollFilter(EntryRules Rules, Zone Zone, DateTimeOffset Now, IReadOnlyList<EventSession> Sessions)
{
    /// <summary>As a <see cref="Type"/>, selects the tickets without one. It is not a valid ID.</summary>
    public const string NoType = "(none)";

    /// <summary>One of <see cref="RollStates"/>, or null for all.</summary>
    public string? State { get; init; }

    /// <summary>Whether the state "present" also selects those not checked out, who may still be there.</summary>
    public bool IsForEvacuation { get; init; }

    /// <summary>The ID of a ticket type, or null for all tickets.</summary>
    public string? Type { get; init; }

    /// <summary>
    /// The day or session of a list that is prepared in advance, or null for the current roll. Such a list has only
    /// the tickets that are due then.
    /// </summary>
    public TimeWindow? ChosenPeriod { get; init; }

    /// <summary>A list that is prepared in advance cannot know who will be with the group.</summary>
    public bool IsHeadCount => Zone.HeadCount && ChosenPeriod is null;

    /// <summary>A ticket is due if it is valid at some time in this period.</summary>
    internal TimeWindow Period =>
        ChosenPeriod ?? new TimeWindow(Now, ZoneDays.GetPeriod(Rules, Zone, ZoneDays.GetDay(Rules, Zone, Now)).Until);
}
