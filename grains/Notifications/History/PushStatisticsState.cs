namespace Actors.Notifications;

/// <summary>The persisted statistics: one day of totals per push service, hour and status.</summary>
[GenerateSerializer, Alias("actors.notifications.push-statistics-state")]
internal sealed class PushStatisticsState
{
    /// <summary>The totals, ordered by service, hour and status.</summary>
    [Id(0)]
    public ImmutableArray<PushResponseStats> Answers { get; set; }
}
