namespace Actors.Tallying;

/// <summary>Makes every change to a campaign's sessions. They are read from the database, without this grain.</summary>
[Alias("actors.tallying.schedule")]
public interface IEventSessionsGrain : IGrainWithStringKey
{
    /// <summary>Adds all sessions or none. Safe to retry: a session with the same times is kept as it is.</summary>
    /// <param name="places">The places of each new session, or null for no limit.</param>
    [Alias("add"), Idempotent]
    Task<ScheduleOutcome> AddAsync(ImmutableArray<TimeWindow> times, int? places);

    /// <summary>
    /// Stores or extends a series, and adds its sessions, all or none. Safe to retry: a session with the same times is
    /// kept as it is, and so is one of the series that was moved away from them.
    /// </summary>
    /// <param name="adopted">Sessions without a series that join this one.</param>
    [Alias("add-series"), Idempotent]
    Task<ScheduleOutcome> AddSeriesAsync(
        SessionSeries series,
        ImmutableArray<NewSession> dates,
        ImmutableArray<Guid> adopted
    );

    /// <summary>Moves or resizes a session. Its tickets and the emails follow in the background.</summary>
    [Alias("change"), Idempotent]
    Task<ScheduleOutcome> ChangeAsync(Guid id, SessionChange change);

    /// <summary>Closes sign-up for good. The emails and the revocations follow in the background.</summary>
    /// <param name="id">A session, or null for the whole event except the sessions that have ended.</param>
    /// <param name="site">The base URL of the links in the emails, or empty for that of the sign-up page.</param>
    /// <param name="text">What the organiser adds to the emails, or null.</param>
    [Alias("call-off"), Idempotent]
    Task<ScheduleOutcome> CallOffAsync(Guid? id, string site, string? text);

    /// <summary>Calls off sessions in one write, except those that have ended. An address gets one email.</summary>
    /// <param name="notifiesNotChosen">See <see cref="SessionChange.NotifiesNotChosen"/>.</param>
    /// <returns>The sessions that are now called off.</returns>
    [Alias("call-off-sessions"), Idempotent]
    Task<ScheduleOutcome> CallOffSessionsAsync(
        ImmutableArray<Guid> ids,
        string site,
        string? text,
        bool notifiesNotChosen
    );

    /// <summary>Deletes the sessions that start in a period and have neither a ticket nor a sign-up.</summary>
    /// <param name="id">The only session to delete, or null for all.</param>
    /// <returns>The number of deleted sessions.</returns>
    [Alias("delete-unused"), Idempotent]
    Task<int> DeleteUnusedAsync(TimeWindow period, Guid? id);

    /// <summary>Returns how far the tickets have followed the moves and call-offs.</summary>
    [Alias("progress"), Idempotent, AlwaysInterleave]
    Task<WorkProgress> GetProgressAsync();
}

/// <summary>A change to a session. Null keeps a value.</summary>
/// <param name="Site">The base URL of the links in the emails, or empty for that of the sign-up page.</param>
/// <param name="NotifiesNotChosen">Whether tickets with <see cref="SessionScope.NotChosen"/> get the email too.</param>
[GenerateSerializer, Immutable, Alias("actors.tallying.session-change")]
public sealed record SessionChange(
    TimeWindow? Times = null,
    PlaceLimit? Places = null,
    string Site = "",
    bool NotifiesNotChosen = true
);

/// <summary>The places of a session.</summary>
/// <param name="Count">Null for no limit.</param>
[GenerateSerializer, Immutable, Alias("actors.tallying.place-limit")]
public sealed record PlaceLimit(int? Count);

/// <summary>The result of a change to a campaign's sessions.</summary>
/// <param name="Sessions">The requested sessions in order, or none if the change was rejected.</param>
/// <param name="AddedCount">How many of them this call has added.</param>
[GenerateSerializer, Immutable, Alias("actors.tallying.schedule-outcome")]
public sealed record ScheduleOutcome(ScheduleStatus Status, ImmutableArray<EventSession> Sessions, int AddedCount = 0);

/// <summary>Indicates whether sessions were saved, or why they were rejected.</summary>
[GenerateSerializer, Alias("actors.tallying.schedule-status")]
public enum ScheduleStatus
{
    Saved,
    CampaignClosed,
    InvalidTimes,
    InvalidPlaces,
    TooMany,
    UnknownSession,
    CalledOff,

    /// <summary>Another session has the same start and end.</summary>
    TimesTaken,

    /// <summary>The session or the event is over, so it can no longer be called off.</summary>
    Ended,

    /// <summary>A session with unfinished sign-ups cannot be moved into the past.</summary>
    PeopleWaiting,
}
