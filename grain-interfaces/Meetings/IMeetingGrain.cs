namespace Actors.Meetings;

/// <summary>
/// A meeting with stable join links, keyed by its GUID. The BigBlueButton conference behind it is created on demand
/// when a participant joins, and is recreated if it has ended or its BigBlueButton server has failed.
/// </summary>
[Alias("actors.meetings.meeting")]
public interface IMeetingGrain : IWatchedGrain
{
    /// <summary>Creates the meeting, or returns the existing one if the content is identical.</summary>
    /// <remarks>Calls BigBlueButton immediately, so that a wrong secret or parameter is reported early.</remarks>
    [Alias("create"), Idempotent]
    Task<CreateMeetingOutcome> CreateAsync(CreateMeeting command);

    /// <summary>Returns the meeting, or null if it does not exist.</summary>
    [Alias("get"), Idempotent, AlwaysInterleave]
    Task<MeetingInfo?> GetAsync();

    /// <summary>Returns the cached participant counts, or null if the meeting does not exist.</summary>
    [Alias("presence"), Idempotent, AlwaysInterleave]
    Task<MeetingPresence?> GetPresenceAsync();

    /// <summary>Validates a shared join key, creates the conference if necessary and returns its join URL.</summary>
    [Alias("join"), Idempotent]
    Task<JoinOutcome> JoinAsync(JoinMeeting command);

    /// <summary>Creates a personal link, or returns the existing one if the content is identical.</summary>
    /// <remarks>Reusing the ID of a revoked link creates a new link with a different key.</remarks>
    [Alias("add-link"), Idempotent]
    Task<LinkOutcome> AddLinkAsync(AddLink command);

    /// <summary>Returns the personal links, oldest first, or null if the meeting does not exist.</summary>
    [Alias("links"), Idempotent, AlwaysInterleave]
    Task<ImmutableArray<LinkInfo>?> GetLinksAsync();

    /// <summary>Revokes a link and emails a cancellation if an invitation was sent.</summary>
    /// <remarks>A participant who has already joined stays in the conference.</remarks>
    [Alias("revoke-link"), AtMostOnce]
    Task<LinkOutcome> RevokeLinkAsync(string id);

    /// <summary>Resends a link's invitation. Calls within one minute are deduplicated.</summary>
    /// <param name="id">The link's ID.</param>
    /// <param name="address">The public base URL of this service, without a trailing slash.</param>
    [Alias("invite"), Idempotent]
    Task<LinkOutcome> InviteAsync(string id, string address);

    /// <summary>Validates a personal link, creates the conference if necessary and returns its join URL.</summary>
    /// <remarks>The same browser can repeat the call for a single-use link for two minutes.</remarks>
    [Alias("join-by-link"), Idempotent]
    Task<LinkJoinOutcome> JoinByLinkAsync(JoinByLink command);

    /// <summary>Returns the link with this key, even if it is revoked, or null if there is none.</summary>
    [Alias("find-link"), Idempotent, AlwaysInterleave]
    Task<LinkInfo?> FindLinkAsync(string key);

    /// <summary>Ends the conference for all participants.</summary>
    /// <param name="close">
    /// Whether to also close the meeting, which permanently disables all its links. Closing takes effect even if the
    /// BigBlueButton server is unreachable.
    /// </param>
    [Alias("end"), Idempotent]
    Task<MeetingStatus> EndAsync(bool close);

    /// <summary>Applies the result of a poll. Ignored unless the meeting is on that BigBlueButton server.</summary>
    [Alias("seen"), Idempotent, AlwaysInterleave]
    Task UpdatePresenceAsync(string server, MeetingPresence presence);

    /// <summary>Handles BigBlueButton's end-of-conference callback. Returns false if the token is invalid.</summary>
    [Alias("ended"), Idempotent, AlwaysInterleave]
    Task<bool> HandleEndedCallbackAsync(string token);
}

/// <summary>A name and value in a BigBlueButton request or response.</summary>
/// <param name="Name">The name, with BigBlueButton's casing, such as <c>logoutURL</c>.</param>
[GenerateSerializer, Immutable, Alias("actors.meetings.parameter")]
public sealed record MeetingParameter(string Name, string Value);

/// <summary>The immutable definition of a meeting. A repeated create request must have identical content.</summary>
/// <param name="Slug">The name of the BigBlueButton server or pool, as it appears in the URL.</param>
/// <param name="IdempotentId">The caller's idempotency key, unique within the slug.</param>
/// <param name="CreateParameters">Parameters for BigBlueButton's <c>create</c>, sorted, without reserved names.</param>
/// <param name="UserParameters">Parameters for BigBlueButton's <c>join</c> when a user joins.</param>
/// <param name="AgentParameters">Parameters for BigBlueButton's <c>join</c> when an agent joins.</param>
/// <param name="UserFullName">The display name for the shared user link, or null to let the user choose.</param>
/// <param name="AgentFullName">The display name for the shared agent link, or null to let the agent choose.</param>
/// <param name="Metadata">The caller's own data: a JSON object with sorted properties.</param>
/// <param name="NotBefore">Before this time, users can join only a running conference. Null for no limit.</param>
/// <param name="NotAfter">After this time, all joins are rejected. Null for no limit.</param>
[GenerateSerializer, Immutable, Alias("actors.meetings.content")]
public sealed record MeetingContent(
    string Slug,
    string IdempotentId,
    string Name,
    ImmutableArray<MeetingParameter> CreateParameters,
    ImmutableArray<MeetingParameter> UserParameters,
    ImmutableArray<MeetingParameter> AgentParameters,
    string? UserFullName,
    string? AgentFullName,
    string Metadata,
    DateTimeOffset? NotBefore,
    DateTimeOffset? NotAfter
)
{
    /// <summary>Returns the meeting's URL under a base URL, with a trailing slash.</summary>
    public string GetUrl(string address, Guid meeting) => $"{address}/bbb/{Slug}/meeting/{meeting:D}/";

    /// <summary>Compares by value. Unlike record equality, this compares the arrays element by element.</summary>
    public bool ContentEquals(MeetingContent other)
    {
        var left = this with { CreateParameters = [], UserParameters = [], AgentParameters = [] };
        var right = other with { CreateParameters = [], UserParameters = [], AgentParameters = [] };
        return left == right
            && CreateParameters.SequenceEqual(other.CreateParameters)
            && UserParameters.SequenceEqual(other.UserParameters)
            && AgentParameters.SequenceEqual(other.AgentParameters);
    }
}

/// <summary>A request to create a meeting.</summary>
/// <param name="Address">The base URL of this service for BigBlueButton's callback, without a trailing slash.</param>
[GenerateSerializer, Immutable, Alias("actors.meetings.create")]
public sealed record CreateMeeting(MeetingContent Content, string Address);

/// <summary>A snapshot of a meeting.</summary>
/// <param name="Updated">Advanced by a join at most once a day, and when the meeting moves to another server.</param>
/// <param name="LastTimeRunning">When the conference was last seen running, or null if it never was.</param>
/// <param name="UserKey">The secret in the shared join link for users.</param>
/// <param name="AgentKey">The secret in the shared join link for agents.</param>
/// <param name="CreateAnswer">The values returned by BigBlueButton's <c>create</c>, with its own names.</param>
/// <param name="Server">The name of the BigBlueButton server that hosts the conference.</param>
/// <param name="Closed">When the meeting was permanently closed, or null if it is open.</param>
[GenerateSerializer, Immutable, Alias("actors.meetings.info")]
public sealed record MeetingInfo(
    Guid Id,
    MeetingContent Content,
    DateTimeOffset Created,
    DateTimeOffset Updated,
    bool Running,
    DateTimeOffset? LastTimeRunning,
    int Participants,
    string UserKey,
    string AgentKey,
    ImmutableArray<MeetingParameter> CreateAnswer,
    string Server,
    DateTimeOffset? Closed
)
{
    /// <summary>Returns the meeting's URL under a base URL, with a trailing slash.</summary>
    public string GetUrl(string address) => Content.GetUrl(address, Id);
}

/// <summary>The result of an operation on a meeting.</summary>
[GenerateSerializer, Alias("actors.meetings.status")]
public enum MeetingStatus
{
    /// <summary>The operation succeeded.</summary>
    Done = 0,

    /// <summary>The meeting does not exist, or the key is invalid.</summary>
    Unknown = 1,

    /// <summary>The idempotency key belongs to a meeting with different content.</summary>
    NotUnique = 2,

    /// <summary>BigBlueButton rejected the request. Retrying will not help.</summary>
    Refused = 3,

    /// <summary>BigBlueButton is unreachable or sent an invalid response. The request can be retried.</summary>
    Unavailable = 4,

    /// <summary>The join window has not opened yet.</summary>
    TooEarly = 5,

    /// <summary>The join window has passed, or the meeting is closed.</summary>
    TooLate = 6,

    /// <summary>No BigBlueButton server is configured for the meeting's slug.</summary>
    NoServer = 7,

    /// <summary>The link is single-use, and the visitor has not confirmed the join.</summary>
    NeedsConfirmation = 8,

    /// <summary>The link is single-use and has already been used.</summary>
    Used = 9,

    /// <summary>The link has been revoked.</summary>
    Revoked = 10,
}

/// <summary>The result of creating a meeting.</summary>
/// <param name="Meeting">The meeting on success, otherwise null.</param>
/// <param name="Problem">The details of the failure, if there are any.</param>
[GenerateSerializer, Immutable, Alias("actors.meetings.create-outcome")]
public sealed record CreateMeetingOutcome(
    MeetingStatus Status,
    MeetingInfo? Meeting = null,
    BbbProblem? Problem = null
);

/// <summary>A BigBlueButton error: its <c>messageKey</c> and <c>message</c>. Either can be empty.</summary>
[GenerateSerializer, Immutable, Alias("actors.meetings.problem")]
public sealed record BbbProblem(string Key, string Message);

/// <summary>The role with which a participant joins a meeting.</summary>
[GenerateSerializer, Alias("actors.meetings.role")]
public enum MeetingRole
{
    /// <summary>Joins as a BigBlueButton viewer.</summary>
    User = 0,

    /// <summary>Joins as a BigBlueButton moderator.</summary>
    Agent = 1,
}

/// <summary>A request to join a meeting.</summary>
/// <param name="Key">The secret from the join link.</param>
/// <param name="FullName">The display name to use if the meeting does not define one, or null.</param>
[GenerateSerializer, Immutable, Alias("actors.meetings.join")]
public sealed record JoinMeeting(MeetingRole Role, string Key, string? FullName);

/// <summary>The result of a join request.</summary>
/// <param name="Url">On success, the signed BigBlueButton join URL, valid for the current conference only.</param>
/// <param name="At">When the join window opens or closed, if the request was too early or too late.</param>
[GenerateSerializer, Immutable, Alias("actors.meetings.join-outcome")]
public sealed record JoinOutcome(
    MeetingStatus Status,
    string? Url = null,
    BbbProblem? Problem = null,
    DateTimeOffset? At = null
);

/// <summary>A meeting's participant counts, as reported by its BigBlueButton server.</summary>
/// <param name="At">The time of the poll.</param>
[GenerateSerializer, Immutable, Alias("actors.meetings.presence")]
public sealed record MeetingPresence(bool Running, int Participants, int Moderators, DateTimeOffset At)
{
    /// <summary>Returns the presence of a meeting that has no conference.</summary>
    public static MeetingPresence Empty(DateTimeOffset at) => new(Running: false, 0, 0, at);
}

/// <summary>The immutable definition of a personal link. A repeated request must have identical content.</summary>
/// <param name="Id">The caller's ID for the link, unique among the meeting's links that are not revoked.</param>
/// <param name="Name">The participant's display name.</param>
/// <param name="Email">The recipient of the invitation, or null.</param>
/// <param name="User">The user who receives a push reminder before the meeting, or null.</param>
/// <param name="IsSingle">Whether the link can be used only once.</param>
/// <param name="NotBefore">When the link becomes valid, or null if only the meeting's window applies.</param>
/// <param name="NotAfter">When the link expires, or null if only the meeting's window applies.</param>
/// <param name="Locale">The language of the invitation: <c>fr</c> or <c>en</c>.</param>
[GenerateSerializer, Immutable, Alias("actors.meetings.link-content")]
public sealed record LinkContent(
    string Id,
    MeetingRole Role,
    string Name,
    string? Email,
    string? User,
    bool IsSingle,
    DateTimeOffset? NotBefore,
    DateTimeOffset? NotAfter,
    string Locale
);

/// <summary>A request to create a personal link.</summary>
/// <param name="Invites">Whether to email an invitation. Repeating the request does not send it again.</param>
/// <param name="Address">The public base URL of this service, without a trailing slash.</param>
[GenerateSerializer, Immutable, Alias("actors.meetings.add-link")]
public sealed record AddLink(LinkContent Content, bool Invites, string Address);

/// <summary>A snapshot of a personal link. Each optional time is null until its event has occurred.</summary>
/// <param name="Key">The secret in the link's URL.</param>
/// <param name="Invited">When an invitation was last requested.</param>
/// <param name="Joined">The number of successful joins through the link.</param>
[GenerateSerializer, Immutable, Alias("actors.meetings.link")]
public sealed record LinkInfo(
    LinkContent Content,
    string Key,
    DateTimeOffset Created,
    DateTimeOffset? FirstUsed,
    DateTimeOffset? Revoked,
    DateTimeOffset? Invited,
    int Joined
);

/// <summary>The result of an operation on a personal link.</summary>
[GenerateSerializer, Alias("actors.meetings.link-status")]
public enum LinkStatus
{
    /// <summary>The operation succeeded.</summary>
    Done = 0,

    /// <summary>The meeting does not exist.</summary>
    UnknownMeeting = 1,

    /// <summary>The meeting has no link with this ID.</summary>
    UnknownLink = 2,

    /// <summary>The ID belongs to a link with different content.</summary>
    NotUnique = 3,

    /// <summary>The meeting already has <c>Bbb:MaxLinks</c> active links.</summary>
    Full = 4,

    /// <summary>The link has no email address to send an invitation to.</summary>
    NotInvitable = 5,

    /// <summary>The meeting is permanently closed.</summary>
    Closed = 6,
}

/// <summary>The status of an operation on a personal link and, on success, the link.</summary>
[GenerateSerializer, Immutable, Alias("actors.meetings.link-outcome")]
public sealed record LinkOutcome(LinkStatus Status, LinkInfo? Link = null);

/// <summary>A request to join a meeting through a personal link.</summary>
/// <param name="Key">The secret from the link's URL.</param>
/// <param name="Visitor">A hash that identifies the browser, or null.</param>
/// <param name="Confirms">
/// Whether the visitor pressed the confirmation button. This keeps link scanners from consuming a single-use link.
/// </param>
[GenerateSerializer, Immutable, Alias("actors.meetings.join-by-link")]
public sealed record JoinByLink(string Key, string? Visitor, bool Confirms);

/// <summary>The result of joining through a personal link.</summary>
/// <param name="Link">The link as it was before this request, or null if the key is unknown.</param>
[GenerateSerializer, Immutable, Alias("actors.meetings.link-join-outcome")]
public sealed record LinkJoinOutcome(JoinOutcome Outcome, LinkInfo? Link);

/// <summary>Notifies observers that a meeting's presence has changed or that the meeting was closed.</summary>
[GenerateSerializer, Immutable, Alias("actors.meetings.presence-push")]
public sealed record PresencePush(MeetingPresence Presence) : Push;
