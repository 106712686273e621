namespace Actors.Notifications;

/// <summary>Collects statistics on the responses of push services from all silos, and keeps them for a day.</summary>
[Alias("actors.notifications.push-statistics")]
public interface IPushStatisticsGrain : IGrainWithStringKey
{
    /// <summary>Adds a silo's counts to the totals.</summary>
    /// <remarks>A retried call adds the counts twice, which is acceptable for these statistics.</remarks>
    [Alias("add"), Idempotent]
    Task AddAsync(ImmutableArray<PushResponseStats> statistics);

    /// <summary>Returns the totals, ordered by service, hour and status.</summary>
    /// <param name="since">Only hours that start at or after this time are included.</param>
    [Alias("read"), Idempotent]
    Task<ImmutableArray<PushResponseStats>> ReadAsync(DateTimeOffset since);
}
