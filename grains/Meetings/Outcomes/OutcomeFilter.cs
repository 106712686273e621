namespace Actors.Meetings;

/// <summary>Narrows a list to past meetings.</summary>
/// <param name="IsOver">Whether to list only the meetings that have an outcome.</param>
/// <param name="From">The earliest start, or null. A meeting without a start counts by its creation.</param>
/// <param name="Until">The end of the period, which is excluded, or null.</param>
public sealed record OutcomeFilter(bool IsOver, MeetingOutcome? Outcome, DateTimeOffset? From, DateTimeOffset? Until)
{
    public static OutcomeFilter None { get; } = new(IsOver: false, Outcome: null, From: null, Until: null);
}
