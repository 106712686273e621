namespace Actors;

/// <summary>One change in the history of a record.</summary>
/// <param name="Kind">What happened, such as <c>renewed</c>. Later versions can add kinds.</param>
/// <param name="Participant">The name of the meeting's participant whom the change concerns, or null.</param>
/// <param name="Details">The dates and fields that the change concerned, or null.</param>
/// <param name="Reason">The reason that staff gave, or null.</param>
public sealed record HistoryLine(
    DateTimeOffset At,
    string Kind,
    NamedActor Actor,
    string? Participant,
    HistoryDetails? Details,
    string? Reason
);
