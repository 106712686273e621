namespace Actors.Meetings;

/// <summary>
/// A meeting: where its people find each other. The conference itself is made when the first of them comes, and again when
/// it has ended meanwhile, or its server died.
/// </summary>
[Alias("actors.meetings.meeting")]
public interface IMeetingGrain : IWatchedGrain
{
    /// <summary>Makes it, once; the same content again is the same meeting. BigBlueButton is asked, so that what is wrong shows at once.</summary>
    [Alias("create")]
    Task<CreateMeetingOutcome> CreateAsync(CreateMeeting command);

    [Alias("get"), AlwaysInterleave]
    Task<MeetingInfo?> GetAsync();

    /// <summary>Who is in it, from memory; null when there is no such meeting.</summary>
    [Alias("presence"), AlwaysInterleave]
    Task<MeetingPresence?> GetPresenceAsync();

    /// <summary>Sees to it that there is a conference, and tells where it is.</summary>
    [Alias("join")]
    Task<JoinOutcome> JoinAsync(JoinMeeting command);

    /// <summary>Makes a link for one person, once; the same content again is the same link. A link of this id that was revoked is made anew, with another key.</summary>
    [Alias("add-link")]
    Task<LinkOutcome> AddLinkAsync(AddLink command);

    /// <summary>Its personal links, the oldest first; null when there is no such meeting.</summary>
    [Alias("links"), AlwaysInterleave]
    Task<ImmutableArray<LinkInfo>?> GetLinksAsync();

    /// <summary>Revokes a link; who is in the conference already stays there. Whoever was invited is told that he is not any more.</summary>
    [Alias("revoke-link"), AtMostOnce]
    Task<LinkOutcome> RevokeLinkAsync(string id);

    /// <summary>Sends a link's invitation once more; asked again within a minute it is the same mail.</summary>
    /// <param name="address">The beginning of our addresses, without a slash at the end.</param>
    [Alias("invite")]
    Task<LinkOutcome> InviteAsync(string id, string address);

    [Alias("join-by-link")]
    Task<LinkJoinOutcome> JoinByLinkAsync(JoinByLink command);

    [Alias("find-link"), AlwaysInterleave]
    Task<LinkInfo?> FindLinkAsync(string key);

    /// <summary>Ends the conference for everybody in it.</summary>
    /// <param name="closes">Whether no link leads in afterwards; that holds even if the server does not answer.</param>
    [Alias("end")]
    Task<MeetingStatus> EndAsync(bool closes);

    [Alias("seen"), AlwaysInterleave]
    Task SeenAsync(string server, MeetingPresence presence);

    /// <summary>BigBlueButton says that the conference has ended; false when the token is not the one it was given.</summary>
    [Alias("ended"), AlwaysInterleave]
    Task<bool> EndedAsync(string token);
}

/// <summary>A parameter of a call to BigBlueButton.</summary>
/// <param name="Name">Its name, in the server's own upper and lower case.</param>
[GenerateSerializer, Immutable, Alias("actors.meetings.parameter")]
public sealed record MeetingParameter(string Name, string Value);

/// <summary>What a meeting is to be; the same content again is the same meeting.</summary>
/// <param name="Slug">The server or pool, as in the address.</param>
/// <param name="CreateParameters">For BigBlueButton's create, sorted, without those that are ours.</param>
/// <param name="Metadata">The caller's own data: a JSON object with its members sorted.</param>
/// <param name="NotBefore">Before this users come in only when the conference runs already, or null.</param>
/// <param name="NotAfter">After this nobody comes in, or null.</param>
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
    /// <summary>The beginning of the meeting's addresses, with a slash at the end.</summary>
    public string UrlAt(string address, Guid meeting) => $"{address}/bbb/{Slug}/meeting/{meeting:D}/";

    /// <summary>Whether it is the same content; arrays are compared by their items.</summary>
    public bool IsSame(MeetingContent other) =>
        this with
        {
            CreateParameters = [],
            UserParameters = [],
            AgentParameters = [],
        } == other with { CreateParameters = [], UserParameters = [], AgentParameters = [] }
        && CreateParameters.SequenceEqual(other.CreateParameters)
        && UserParameters.SequenceEqual(other.UserParameters)
        && AgentParameters.SequenceEqual(other.AgentParameters);
}

/// <summary>A meeting to create.</summary>
/// <param name="Address">The beginning of the addresses by which BigBlueButton reaches us, without a slash at the end.</param>
[GenerateSerializer, Immutable, Alias("actors.meetings.create")]
public sealed record CreateMeeting(MeetingContent Content, string Address);

/// <summary>A meeting, as others see it.</summary>
/// <param name="CreateAnswer">What BigBlueButton's create returned: names as it writes them, and values.</param>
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
    /// <summary>The beginning of its addresses, with a slash at the end.</summary>
    public string UrlAt(string address) => Content.UrlAt(address, Id);
}

/// <summary>Whether something was done, or why not.</summary>
[GenerateSerializer, Alias("actors.meetings.status")]
public enum MeetingStatus
{
    Done = 0,

    /// <summary>There is no such meeting, or the key is not one of its keys.</summary>
    Unknown = 1,

    /// <summary>The idempotent id belongs to a meeting with another content.</summary>
    NotUnique = 2,

    /// <summary>BigBlueButton refused it, and will again.</summary>
    Refused = 3,

    /// <summary>BigBlueButton does not answer, or nonsense.</summary>
    Unavailable = 4,
    TooEarly = 5,
    TooLate = 6,

    /// <summary>The settings know no server of this slug any more.</summary>
    NoServer = 7,

    /// <summary>The link leads in once, and only who says that he wants it now.</summary>
    NeedsConfirmation = 8,

    /// <summary>The link led in once, and does no more.</summary>
    Used = 9,
    Revoked = 10,
}

/// <summary>What came of creating a meeting.</summary>
[GenerateSerializer, Immutable, Alias("actors.meetings.create-outcome")]
public sealed record CreateMeetingOutcome(
    MeetingStatus Status,
    MeetingInfo? Meeting = null,
    BbbProblem? Problem = null
);

/// <summary>A refusal of BigBlueButton.</summary>
[GenerateSerializer, Immutable, Alias("actors.meetings.problem")]
public sealed record BbbProblem(string Key, string Message);

/// <summary>As what somebody comes into a meeting.</summary>
[GenerateSerializer, Alias("actors.meetings.role")]
public enum MeetingRole
{
    User = 0,
    Agent = 1,
}

/// <summary>Somebody who wants to come in.</summary>
/// <param name="FullName">As whom, where the meeting does not say so itself; or null.</param>
[GenerateSerializer, Immutable, Alias("actors.meetings.join")]
public sealed record JoinMeeting(MeetingRole Role, string Key, string? FullName);

/// <summary>What came of it.</summary>
/// <param name="Url">Where to, when he may: of this conference and no later one.</param>
/// <param name="At">When the window opens or closed, when that is why not.</param>
[GenerateSerializer, Immutable, Alias("actors.meetings.join-outcome")]
public sealed record JoinOutcome(
    MeetingStatus Status,
    string? Url = null,
    BbbProblem? Problem = null,
    DateTimeOffset? At = null
);

/// <summary>Who is in a meeting, as a server's list has it.</summary>
[GenerateSerializer, Immutable, Alias("actors.meetings.presence")]
public sealed record MeetingPresence(bool Running, int Participants, int Moderators, DateTimeOffset At)
{
    public static MeetingPresence Nobody(DateTimeOffset at) => new(Running: false, 0, 0, at);
}

/// <summary>A link for one person; the same content again is the same link.</summary>
/// <param name="NotBefore">Before this it does not lead in, or null for the meeting's own time.</param>
/// <param name="NotAfter">After this it does not lead in, or null for the meeting's own time.</param>
/// <param name="Locale">The language of its invitation: <c>fr</c> or <c>en</c>.</param>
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

/// <summary>A link to make.</summary>
/// <param name="Invites">Whether an invitation goes to its e-mail address; it goes once, however often this is asked.</param>
/// <param name="Address">The beginning of our addresses, without a slash at the end.</param>
[GenerateSerializer, Immutable, Alias("actors.meetings.add-link")]
public sealed record AddLink(LinkContent Content, bool Invites, string Address);

/// <summary>A personal link.</summary>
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

/// <summary>Whether something was done with a link, or why not.</summary>
[GenerateSerializer, Alias("actors.meetings.link-status")]
public enum LinkStatus
{
    Done = 0,
    UnknownMeeting = 1,

    UnknownLink = 2,
    NotUnique = 3,
    Full = 4,

    /// <summary>It has no e-mail address, or was revoked.</summary>
    NotInvitable = 5,

    /// <summary>The meeting was closed for good.</summary>
    Closed = 6,
}

/// <summary>A link, or why there is none.</summary>
[GenerateSerializer, Immutable, Alias("actors.meetings.link-outcome")]
public sealed record LinkOutcome(LinkStatus Status, LinkInfo? Link = null);

/// <summary>Somebody who comes by a personal link.</summary>
/// <param name="Visitor">A hash by which the same browser is known again, or null.</param>
/// <param name="Confirms">Whether he pressed the button: a link for one use is not used up by programs that look where links lead.</param>
[GenerateSerializer, Immutable, Alias("actors.meetings.join-by-link")]
public sealed record JoinByLink(string Key, string? Visitor, bool Confirms);

/// <summary>What came of it.</summary>
[GenerateSerializer, Immutable, Alias("actors.meetings.link-join-outcome")]
public sealed record LinkJoinOutcome(JoinOutcome Outcome, LinkInfo? Link);

/// <summary>Who is in a meeting.</summary>
[GenerateSerializer, Immutable, Alias("actors.meetings.presence-push")]
public sealed record PresencePush(MeetingPresence Presence) : Push;
