namespace Actors.Meetings;

/// <summary>A snapshot of a meeting.</summary>
/// <param name="Updated">
/// When the meeting was created, joined, rescheduled or moved to another BigBlueButton server. Joins update it at
/// most once a day.
/// </param>
/// <param name="LastTimeRunning">When the conference was last seen running, or null if it never was.</param>
/// <param name="UserKey">The secret in the shared join link for users.</param>
/// <param name="AgentKey">The secret in the shared join link for agents. It changes when a host is replaced or removed.</param>
/// <param name="CreateAnswer">The elements of BigBlueButton's <c>create</c> response, by XML element name.</param>
/// <param name="Server">The name of the BigBlueButton server that hosts the conference.</param>
/// <param name="Closed">When the meeting was permanently closed, or null if it is open.</param>
/// <param name="IsCancelled">Whether the meeting was closed by cancelling it.</param>
/// <param name="Revision">How many times the meeting has been rescheduled.</param>
/// <param name="UsedServers">The BigBlueButton servers that have hosted the meeting.</param>
/// <param name="HasInvitees">
/// Whether a personal link, which contains the GUID, has ever been given out. The link with which staff join from the
/// console counts only once it is revoked or its holder has left.
/// </param>
/// <param name="IsAdjourned">Whether it was moved after a guest attended, and has not resumed yet.</param>
/// <param name="FormerNames">Its earlier subjects, which an erasure must remove from the audit log.</param>
/// <param name="UnavailableSince">Since when no BigBlueButton server has responded for it, or null.</param>
/// <param name="Outcome">What became of the meeting, or null while it is not over.</param>
/// <param name="CancellationReason">The reason that was given for cancelling it, or null.</param>
[GenerateSerializer, Immutable, Alias("actors.meetings.info")]
public sealed record MeetingInfo(
    Guid Id,
    MeetingDefinition Content,
    DateTimeOffset Created,
    DateTimeOffset Updated,
    bool Running,
    DateTimeOffset? LastTimeRunning,
    int Participants,
    string UserKey,
    string AgentKey,
    ImmutableArray<MeetingParameter> CreateAnswer,
    string Server,
    DateTimeOffset? Closed,
    bool IsCancelled,
    int Revision,
    ImmutableArray<string> UsedServers,
    bool IsInvitationOnly = false,
    bool HasInvitees = false,
    bool IsAdjourned = false,
    ImmutableArray<string>? FormerNames = null,
    DateTimeOffset? UnavailableSince = null,
    MeetingOutcome? Outcome = null,
    string? CancellationReason = null
)
{
    /// <summary>The dates that were over when the meeting was moved, oldest first.</summary>
    [Id(0)]
    public ImmutableArray<EarlierDate> EarlierDates { get; init; } = [];

    /// <summary>Returns the meeting's URL under a base URL, with a trailing slash.</summary>
    public string GetUrl(string baseUrl) => Content.GetUrl(baseUrl, Id);

    /// <summary>Returns whether the GUID alone gives access to the meeting's page and its shared link.</summary>
    public bool IsOpenById() => !IsInvitationOnly && !HasInvitees;
}
