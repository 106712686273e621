namespace Actors.Meetings;

/// <summary>
/// Monitors one BigBlueButton server, whose name is the grain key. The grain regularly polls the server for its list of
/// conferences. The Get methods return the cached result, so they work even when the server is down.
/// </summary>
[Alias("actors.meetings.server")]
public interface IBbbServerGrain : IGrainWithStringKey
{
    /// <summary>Returns the health and load recorded by the latest poll.</summary>
    [Alias("status"), Idempotent, AlwaysInterleave]
    Task<BbbServerStatus> GetStatusAsync();

    /// <summary>Notes that an API process is running, and keeps the grain polling. Call it every 30 seconds.</summary>
    [Alias("keep-watching"), Idempotent, AlwaysInterleave]
    Task KeepWatchingAsync();

    /// <summary>
    /// Returns a meeting's participant counts from the last successful poll, or null if no poll has covered it yet.
    /// </summary>
    [Alias("look"), Idempotent, AlwaysInterleave]
    Task<MeetingPresence?> GetPresenceAsync(Guid meeting);

    /// <summary>Returns the conferences that were running at the last successful poll.</summary>
    [Alias("running"), Idempotent, AlwaysInterleave]
    Task<ImmutableArray<RunningConference>> GetRunningConferencesAsync();

    /// <summary>Returns a meeting's attendees at the last successful poll.</summary>
    [Alias("attendees"), Idempotent, AlwaysInterleave]
    Task<ImmutableArray<MeetingAttendee>> GetAttendeesAsync(Guid meeting);

    /// <summary>Polls the server now and returns whether a meeting's conference has ended.</summary>
    /// <returns>False if the conference still exists or the BigBlueButton server does not say.</returns>
    [Alias("has-ended"), Idempotent, AlwaysInterleave]
    Task<bool> PollWhetherConferenceEndedAsync(Guid meeting);

    /// <summary>Makes the next poll look for a meeting's conference, even if the server does not list it.</summary>
    [Alias("expect"), Idempotent, AlwaysInterleave]
    Task ExpectConferenceAsync(Guid meeting);

    /// <summary>
    /// Records that a conference was just created on this server. The conference then counts towards the server's load,
    /// even before anyone has joined it.
    /// </summary>
    /// <remarks>A duplicate call is harmless. It only makes the server look busier for 15 minutes.</remarks>
    [Alias("placed"), Idempotent, AlwaysInterleave]
    Task RecordNewConferenceAsync();

    /// <summary>
    /// Polls the server now and returns its status. If a poll finished in the last 300 ms, reuses that result.
    /// </summary>
    [Alias("doubt"), Idempotent, AlwaysInterleave]
    Task<BbbServerStatus> PollUnlessRecentAsync();

    /// <summary>Polls now, even if a poll has just finished. Use it after the server's URL or secret changes.</summary>
    [Alias("refresh"), Idempotent, AlwaysInterleave]
    Task ForcePollAsync();
}
