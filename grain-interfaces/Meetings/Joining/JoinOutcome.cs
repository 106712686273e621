namespace Actors.Meetings;

/// <summary>The result of a join request.</summary>
/// <param name="Url">On success, the signed BigBlueButton join URL, valid for the current conference only.</param>
/// <param name="At">
/// For <c>TooEarly</c>, when joining becomes possible. For <c>TooLate</c>, when it stopped being possible. For
/// <c>WaitingForAgent</c>, since when BigBlueButton has not responded, or null.
/// </param>
[GenerateSerializer, Immutable, Alias("actors.meetings.join-outcome")]
public sealed record JoinOutcome(
    MeetingStatus Status,
    string? Url = null,
    BbbProblem? Problem = null,
    DateTimeOffset? At = null
)
{
    /// <summary>Why the meeting was cancelled, if a reason was given and the visitor may know it.</summary>
    [Id(0)]
    public string? CancellationReason { get; init; }
}
