namespace Actors.Meetings;

/// <summary>The latest change that a push announces to the holder of a link.</summary>
/// <param name="Number">Counts the link's notices from 1.</param>
/// <param name="FormerStart">For a move, the start before it, or null if the meeting had none.</param>
[GenerateSerializer, Immutable, Alias("actors.meetings.push-notice")]
internal sealed record PushNotice(
    int Number,
    PushKind Kind,
    DateTimeOffset At,
    DateTimeOffset? FormerStart = null,
    bool IsSent = false
);
