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

    /// <summary>
    /// Joins through a link that all users or all agents share. Validates the link's key, creates the conference if
    /// necessary and returns the BigBlueButton join URL.
    /// </summary>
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

    /// <summary>Resends a link's invitation, unless one was already requested in the last minute.</summary>
    /// <param name="id">The link's ID.</param>
    /// <param name="address">The public base URL of this service, without a trailing slash.</param>
    [Alias("invite"), Idempotent]
    Task<LinkOutcome> InviteAsync(string id, string address);

    /// <summary>Validates a personal link, creates the conference if necessary and returns its join URL.</summary>
    /// <remarks>After a single-use link is used, the same browser can repeat the call for two minutes.</remarks>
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

    /// <summary>
    /// Updates the participant counts after a poll of a BigBlueButton server. Does nothing if the meeting is hosted on
    /// a different server.
    /// </summary>
    [Alias("seen"), Idempotent, AlwaysInterleave]
    Task UpdatePresenceAsync(string server, MeetingPresence presence);

    /// <summary>Handles BigBlueButton's end-of-conference callback. Returns false if the token is invalid.</summary>
    [Alias("ended"), Idempotent, AlwaysInterleave]
    Task<bool> HandleEndedCallbackAsync(string token);
}
