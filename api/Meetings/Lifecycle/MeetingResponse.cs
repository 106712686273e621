namespace Actors.Api.Meetings;

/// <summary>A meeting.</summary>
/// <param name="Id">The meeting's GUID. Until there are personal links, it leads to the shared user link.</param>
/// <param name="Slug">The BigBlueButton server or pool for which the meeting was created.</param>
/// <param name="Duration">The planned duration in minutes, rounded up.</param>
/// <param name="Server">The BigBlueButton server that hosts the conference.</param>
/// <param name="Running">Whether the conference is running. The value can be a few seconds old.</param>
/// <param name="Participants">The current number of participants.</param>
/// <param name="Closed">When the meeting was permanently closed, or null if it is open.</param>
/// <param name="Cancelled">Whether the meeting was closed by cancelling it.</param>
/// <param name="LobbyUrl">The meeting page, on which users wait and join.</param>
/// <param name="JoinUserUrl">The join link that all users share.</param>
/// <param name="JoinAgentUrl">
/// The join link that all agents share. It changes when a host is replaced or removed. Null after rescheduling
/// without the <c>meetings.read</c> scope.
/// </param>
internal sealed record MeetingResponse(
    Guid Id,
    string Slug,
    string IdempotentId,
    string Name,
    DateTimeOffset? Start,
    int? Duration,
    string? Place,
    IReadOnlyList<string> Prepare,
    DateTimeOffset? NotBefore,
    DateTimeOffset? NotAfter,
    bool WaitForAgent,
    bool AllowRecording,
    Dictionary<string, JsonElement> Metadata,
    string Server,
    bool Running,
    int Participants,
    DateTimeOffset? LastTimeRunning,
    DateTimeOffset Created,
    DateTimeOffset? Closed,
    bool Cancelled,
    bool InvitationOnly,
    string LobbyUrl,
    string JoinUserUrl,
    string? JoinAgentUrl
)
{
    /// <summary>The ID by which webhook events name the meeting. Without an API key, it opens nothing.</summary>
    public Guid PublicId => MeetingPublicId.Of(Id, Created);

    /// <summary>Whether the server is the simulated one of the sample data. Its rooms have no video or sound.</summary>
    public bool Simulated => SampleIds.IsSample(Slug);

    /// <summary>
    /// Since when no BigBlueButton server has responded for the meeting, or null. <c>running</c> and
    /// <c>participants</c> are then the last known values.
    /// </summary>
    public DateTimeOffset? UnavailableSince { get; init; }

    /// <summary>What became of the meeting, or null while it is not over.</summary>
    public MeetingOutcome? Outcome { get; init; }

    /// <summary>Whether users who are invited by email get a reminder the day before the start.</summary>
    public bool EmailReminder { get; init; }

    /// <summary>Whether users with a personal link are offered "I cannot come".</summary>
    public bool AllowDecline { get; init; }

    /// <summary>The reason that was given for cancelling the meeting, or null.</summary>
    public string? CancellationReason { get; init; }

    /// <summary>The names of its hosts, separated by commas, or null if it has none.</summary>
    public string? Host { get; init; }

    /// <summary>The IDs of its hosts, by which <c>GET /api/meetings</c> filters.</summary>
    public IReadOnlyList<string> HostIds { get; init; } = [];

    /// <summary>Whether it is not over, and a host has another meeting at the same time.</summary>
    public bool DoubleBooked => Clashes.Count > 0;

    /// <summary>Those other meetings. Only hosts with a personal link count.</summary>
    public IReadOnlyList<HostClash> Clashes { get; init; } = [];

    public static MeetingResponse From(
        MeetingInfo meeting,
        HostSummary hosts,
        string baseUrl,
        TimeZoneInfo zone,
        bool includeAgentUrl
    )
    {
        var content = meeting.Content;
        var plan = MeetingPlan.Parse(content.Metadata, zone);
        return new(
            meeting.Id,
            content.Slug,
            content.IdempotentId,
            content.Name,
            plan.Start,
            plan.GetWholeMinutes(),
            plan.Venue,
            plan.ItemsToPrepare,
            content.NotBefore,
            content.NotAfter,
            content.WaitsForAgent,
            content.AllowsRecording(),
            JsonSerializer.Deserialize<Dictionary<string, JsonElement>>(content.Metadata)!,
            meeting.Server,
            meeting.Running,
            meeting.Participants,
            meeting.LastTimeRunning,
            meeting.Created,
            meeting.Closed,
            meeting.IsCancelled,
            meeting.IsInvitationOnly,
            meeting.GetLobbyUrl(baseUrl),
            meeting.GetUserUrl(baseUrl),
            includeAgentUrl ? meeting.GetAgentUrl(baseUrl) : null
        )
        {
            UnavailableSince = meeting.UnavailableSince,
            Outcome = meeting.Outcome,
            EmailReminder = content.EmailsReminder,
            AllowDecline = content.AllowsDeclining,
            CancellationReason = meeting.CancellationReason,
            Host = hosts.Names,
            HostIds = hosts.Ids,
            Clashes = hosts.Clashes,
        };
    }
}
