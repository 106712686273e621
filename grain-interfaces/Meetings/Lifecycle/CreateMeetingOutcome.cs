namespace Actors.Meetings;

/// <summary>The result of creating a meeting.</summary>
/// <param name="Meeting">The meeting on success, otherwise null.</param>
/// <param name="Problem">
/// BigBlueButton's error if it rejected the meeting, or another known cause of the failure. Otherwise null.
/// </param>
[GenerateSerializer, Immutable, Alias("actors.meetings.create-outcome")]
public sealed record CreateMeetingOutcome(
    MeetingStatus Status,
    MeetingInfo? Meeting = null,
    BbbProblem? Problem = null
);
