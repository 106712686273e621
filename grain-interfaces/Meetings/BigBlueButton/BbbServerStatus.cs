namespace Actors.Meetings;

/// <summary>The health and load of a BigBlueButton server.</summary>
/// <param name="Answers">Whether the server responded to the latest poll. True before the first poll.</param>
/// <param name="Failures">The number of consecutive failed polls.</param>
/// <param name="SilentSince">
/// When the server stopped responding, or null if it has answered the latest poll or created a conference since.
/// </param>
/// <param name="Problem">The error message of the latest poll, or null if it succeeded.</param>
/// <param name="Meetings">The number of conferences, including those created by other applications.</param>
/// <param name="Participants">The total number of participants in all conferences.</param>
/// <param name="Placed">The number of conferences that Actors created on the server in the last 15 minutes.</param>
/// <param name="AskedAt">The time of the last successful poll, or null if no poll has succeeded.</param>
/// <param name="ReachableSince">
/// Since when Actors has been polling this server and serving links without a break, or null if it is not.
/// </param>
/// <param name="AnsweredSince">Since when the server has answered every poll, or null.</param>
[GenerateSerializer, Immutable, Alias("actors.meetings.server-status")]
public sealed record BbbServerStatus(
    bool Answers,
    int Failures,
    DateTimeOffset? SilentSince,
    string? Problem,
    int Meetings,
    int Participants,
    int Placed,
    DateTimeOffset? AskedAt,
    DateTimeOffset? ReachableSince = null,
    DateTimeOffset? AnsweredSince = null
);
