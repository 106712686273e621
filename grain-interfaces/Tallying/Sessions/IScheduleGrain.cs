namespace Actors.Tallying;

/// <summary>Makes every change to a campaign's sessions. They are read from the database, without this grain.</summary>
[Alias("actors.tallying.schedule")]
public interface IScheduleGrain : IGrainWithStringKey
{
    /// <summary>Adds all sessions or none. Safe to retry: a session with the same times is kept as it is.</summary>
    /// <param name="places">The places of each new session, or null for no limit.</param>
    [Alias("add")]
    Task<ScheduleOutcome> AddAsync(ImmutableArray<TimeWindow> times, int? places);
}

/// <summary>The result of a change to a campaign's sessions.</summary>
/// <param name="Sessions">The requested sessions in order, or none if the change was rejected.</param>
[GenerateSerializer, Immutable, Alias("actors.tallying.schedule-outcome")]
public sealed record ScheduleOutcome(ScheduleStatus Status, ImmutableArray<EventSession> Sessions);

/// <summary>Indicates whether sessions were saved, or why they were rejected.</summary>
[GenerateSerializer, Alias("actors.tallying.schedule-status")]
public enum ScheduleStatus
{
    Saved,
    CampaignClosed,
    InvalidTimes,
    InvalidPlaces,
    TooMany,
}
