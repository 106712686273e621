namespace Actors.Meetings;

/// <summary>
/// A meeting, keyed by its GUID. Its join links outlast its conferences: when a participant joins, the grain creates a
/// new BigBlueButton conference if the previous one has ended or its server has failed.
/// </summary>
[Alias("actors.meetings.meeting")]
public interface IMeetingGrain : IWatchedGrain
{
    /// <summary>Creates the meeting. If it already exists with the same content, returns it unchanged.</summary>
    /// <remarks>Calls BigBlueButton immediately, so that a wrong secret or parameter is reported early.</remarks>
    [Alias("create"), Idempotent]
    Task<CreateMeetingOutcome> CreateAsync(CreateMeeting command);

    /// <summary>Returns the meeting, or null if it does not exist.</summary>
    [Alias("get"), Idempotent, AlwaysInterleave]
    Task<MeetingInfo?> GetAsync();

    /// <summary>
    /// Moves the meeting and emails an updated invitation to each invitee. Only used single-use links get new URLs.
    /// A request that changes nothing sends nothing. A date that is over stays on record as an earlier occurrence.
    /// </summary>
    [Alias("reschedule"), Idempotent]
    Task<RescheduleStatus> RescheduleAsync(RescheduleMeeting command);

    /// <summary>Ends the conference for all participants.</summary>
    /// <param name="close">
    /// Whether to also close the meeting, which permanently disables all its links. Closing takes effect even if the
    /// BigBlueButton server is unreachable.
    /// </param>
    [Alias("end"), Idempotent]
    Task<MeetingStatus> EndConferenceAsync(bool close);

    /// <summary>Closes the meeting and emails a cancellation to each invitee, even if its start has passed.</summary>
    /// <param name="reason">Shown to the participants, or null. A repeated call keeps the first reason.</param>
    /// <returns>
    /// <c>TooLate</c> if the meeting was already closed without being cancelled. <c>Unavailable</c> if it is now
    /// cancelled, but its running conference could not be ended.
    /// </returns>
    [Alias("cancel"), Idempotent]
    Task<MeetingStatus> CancelAsync(string? reason = null);

    /// <summary>Creates a personal link. If it already exists with the same content, returns that link.</summary>
    /// <remarks>Reusing the ID of a revoked link creates a new link with a different key.</remarks>
    [Alias("add-link"), Idempotent]
    Task<LinkOutcome> AddLinkAsync(AddLink command);

    /// <summary>
    /// Invites a member of the team as a host, revokes all links of the replaced host, and updates the guests'
    /// invitations. A replaced host who has already joined stays in the conference.
    /// </summary>
    /// <remarks>It also replaces the shared link for agents, unless the new host only joins other personal hosts.</remarks>
    /// <returns><c>UnknownLink</c> if the replaced host has been removed or replaced by another person.</returns>
    [Alias("assign-host"), Idempotent]
    Task<LinkStatus> AssignHostAsync(AssignHost command);

    /// <summary>Revokes a personal link. By default, a holder who was invited gets a cancellation.</summary>
    /// <remarks>
    /// A participant who has already joined stays in the conference. Removing a host replaces the shared link for agents.
    /// </remarks>
    [Alias("revoke-link"), AtMostOnce]
    Task<LinkOutcome> RevokeLinkAsync(string id, bool notifies = true);

    /// <summary>Emails a link's invitation again, at most once per minute.</summary>
    /// <remarks>A single-use link that has been used is always sent, with a new key.</remarks>
    /// <param name="id">The link's ID.</param>
    /// <param name="address">The base URL without a trailing slash, or null to keep the link's.</param>
    [Alias("invite"), Idempotent]
    Task<LinkOutcome> SendInvitationAsync(string id, string? address);

    /// <summary>Records that the holder of a personal link cannot come, or takes that back. Cancels nothing.</summary>
    /// <param name="key">The secret in the link's URL.</param>
    /// <returns><c>Closed</c> if the holder cannot answer now. See <see cref="LinkInfo.DeclinableUntil"/>.</returns>
    [Alias("set-declined"), Idempotent]
    Task<LinkStatus> SetDeclinedAsync(string key, bool isDeclined);

    /// <summary>Returns whether a queued email is still true, and its recipient's link is not revoked.</summary>
    [Alias("is-email-current"), Idempotent, AlwaysInterleave]
    Task<bool> IsEmailCurrentAsync(string mailId);

    /// <summary>Disables or enables the shared link for users. Returns false if the meeting does not exist.</summary>
    [Alias("set-invitation-only"), Idempotent]
    Task<bool> SetInvitationOnlyAsync(bool isInvitationOnly);

    /// <summary>Returns the personal links, oldest first, or null if the meeting does not exist.</summary>
    [Alias("links"), Idempotent, AlwaysInterleave]
    Task<ImmutableArray<LinkInfo>?> GetLinksAsync();

    /// <summary>Returns the link with this key, even if it is revoked, or null if there is none.</summary>
    [Alias("find-link"), Idempotent, AlwaysInterleave]
    Task<LinkInfo?> FindLinkAsync(string key);

    /// <summary>Revokes the links of hosts who have left, and writes the meeting and its hosts to the list.</summary>
    [Alias("update-list"), Idempotent]
    Task UpdateListAsync();

    /// <summary>
    /// Validates the key of a shared join link, creates the conference if necessary and returns the BigBlueButton join
    /// URL. A meeting has two shared links: one for users and one for agents.
    /// </summary>
    [Alias("join"), Idempotent]
    Task<JoinOutcome> JoinAsync(JoinMeeting command);

    /// <summary>Validates a personal link, creates the conference if necessary and returns its join URL.</summary>
    /// <remarks>
    /// A single-use link still works for ten minutes after its first use, but only in the same browser, and only
    /// until its holder is seen in the conference or the conference is ended.
    /// </remarks>
    [Alias("join-by-link"), Idempotent]
    Task<LinkJoinOutcome> JoinByLinkAsync(JoinByLink command);

    /// <summary>Returns the cached participant counts, or null if the meeting does not exist.</summary>
    [Alias("presence"), Idempotent, AlwaysInterleave]
    Task<MeetingPresence?> GetPresenceAsync();

    /// <summary>
    /// Updates the meeting's participant counts after a poll of a BigBlueButton server. Does nothing if the meeting is
    /// now on another server.
    /// </summary>
    [Alias("seen"), Idempotent, AlwaysInterleave]
    Task UpdatePresenceAsync(string server, MeetingPresence presence);

    /// <summary>Handles BigBlueButton's end-of-conference callback. Returns false if the token is invalid.</summary>
    [Alias("ended"), Idempotent, AlwaysInterleave]
    Task<bool> HandleEndedCallbackAsync(string token);

    /// <summary>Returns the people who have attended, in the order of their first arrival.</summary>
    [Alias("attendance"), Idempotent, AlwaysInterleave]
    Task<ImmutableArray<AttendanceEntry>> GetAttendanceAsync();

    /// <summary>Notes that a person has the lobby page open. The page repeats this every 15 seconds.</summary>
    /// <param name="key">The key of the person's link. Any other text stands for a guest with the shared link.</param>
    /// <remarks>The note is stored just after the call, and only around the meeting's hours.</remarks>
    [Alias("report-wait"), Idempotent, AlwaysInterleave]
    Task ReportWaitAsync(string key);

    /// <summary>Notes that BigBlueButton refused a person whom Actors had sent to it.</summary>
    /// <param name="key">The key of the personal or shared link that the person used.</param>
    /// <remarks>An unknown key is ignored.</remarks>
    [Alias("report-refusal"), Idempotent, AlwaysInterleave]
    Task ReportRefusalAsync(string key);

    /// <summary>Returns who waited or could not connect, earliest first.</summary>
    [Alias("waits"), Idempotent, AlwaysInterleave]
    Task<ImmutableArray<MeetingWait>> GetWaitsAsync();

    /// <summary>Replaces what was observed of a past sample meeting with made-up visits.</summary>
    /// <exception cref="InvalidOperationException">The meeting is not a sample.</exception>
    [Alias("stage-sample"), Idempotent]
    Task StageSampleAsync(ImmutableArray<SampleVisit> visits);

    /// <summary>
    /// Deletes a person's link, waits and attendance without sending a cancellation. A request that creates the link again is
    /// rejected.
    /// </summary>
    /// <param name="recordId">
    /// Names a personal link or an attendee. It includes the creation time, so it never matches a later meeting with
    /// the same GUID.
    /// </param>
    [Alias("erase-link"), Idempotent]
    Task EraseLinkAsync(Guid recordId);

    /// <summary>
    /// Ends the conference if its server responds, and deletes the meeting with its links. Its idempotency key cannot
    /// be used again until the retention period of meetings has passed, because it would make the old links work.
    /// </summary>
    [Alias("erase"), Idempotent]
    Task EraseAsync(Guid recordId);

    /// <summary>Deletes what has passed its retention period. Returns whether the meeting no longer exists.</summary>
    [Alias("delete-if-expired"), Idempotent]
    Task<bool> ApplyRetentionAsync();
}
