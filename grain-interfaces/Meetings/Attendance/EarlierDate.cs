namespace Actors.Meetings;

/// <summary>A date of a meeting that was over when the meeting was moved.</summary>
[GenerateSerializer, Immutable, Alias("actors.meetings.earlier-date")]
public sealed record EarlierDate(DateTimeOffset Start, MeetingOutcome Outcome);
