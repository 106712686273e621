namespace Actors.Tallying;

/// <summary>Options for check-in (tallying).</summary>
public sealed class TallyingOptions : ISettings
{
    public static string Section => "Tally";

    /// <summary>How far back the event list goes for a reader that has no cursor. Default: 24 hours.</summary>
    [Range(typeof(TimeSpan), "00:01:00", "365.00:00:00")]
    public TimeSpan RecentWindow { get; set; } = TimeSpan.FromHours(24);

    /// <summary>How long a phone may link with other phones after its last API request. Default: 12 hours.</summary>
    [Range(typeof(TimeSpan), "00:01:00", "7.00:00:00")]
    public TimeSpan PassLifetime { get; set; } = TimeSpan.FromHours(12);

    /// <summary>
    /// The number of distinct certificates whose metadata a reader may read per minute. Default: 120.
    /// </summary>
    [Range(1, 100_000)]
    public int MetadataReadsPerMinute { get; set; } = 120;

    /// <summary>The maximum number of certificate grains that one sync calls concurrently. Default: 64.</summary>
    [Range(1, 1_000)]
    public int FanOut { get; set; } = 64;

    /// <summary>
    /// The timeout for deciding one scan, including retries. After it, the scan is reported as unconfirmed.
    /// Default: 1.5 seconds.
    /// </summary>
    [Range(typeof(TimeSpan), "00:00:00.1000000", "00:01:00")]
    public TimeSpan CallTimeout { get; set; } = TimeSpan.FromSeconds(1.5);

    /// <summary>The maximum duration of a sync that consists of several batches. Default: 10 minutes.</summary>
    [Range(typeof(TimeSpan), "00:00:00", "1.00:00:00")]
    public TimeSpan SyncSpan { get; set; } = TimeSpan.FromMinutes(10);

    /// <summary>
    /// The upload delay above which a scan counts as made offline. If such a scan is a duplicate, both readers are
    /// notified of a conflict. Default: 5 seconds.
    /// </summary>
    [Range(typeof(TimeSpan), "00:00:00", "01:00:00")]
    public TimeSpan LateAfter { get; set; } = TimeSpan.FromSeconds(5);

    /// <summary>The minimum interval between two event pushes to a reader. Default: 10 milliseconds.</summary>
    [Range(typeof(TimeSpan), "00:00:00.0010000", "00:00:10")]
    public TimeSpan PushInterval { get; set; } = TimeSpan.FromMilliseconds(10);

    /// <summary>The maximum number of events in a push. Above it, readers query for them. Default: 500.</summary>
    [Range(1, 1_000)]
    public int PushPageSize { get; set; } = 500;

    /// <summary>
    /// The number of events per campaign that a silo caches, to serve lists while the log is unavailable.
    /// Default: 50,000.
    /// </summary>
    [Range(1, 10_000_000)]
    public int RecentEvents { get; set; } = 50_000;

    /// <summary>The minimum interval at which a silo refreshes occupancy counters. Default: 200 milliseconds.</summary>
    [Range(typeof(TimeSpan), "00:00:00.0100000", "00:01:00")]
    public TimeSpan CounterInterval { get; set; } = TimeSpan.FromMilliseconds(200);

    /// <summary>How often a campaign's counts are stored while they change. Default: 5 seconds.</summary>
    [Range(typeof(TimeSpan), "00:00:00.1000000", "01:00:00")]
    public TimeSpan CountsInterval { get; set; } = TimeSpan.FromSeconds(5);

    /// <summary>How long the log keeps events. Default: 365 days.</summary>
    [Range(typeof(TimeSpan), "1.00:00:00", "36500.00:00:00")]
    public TimeSpan LogRetention { get; set; } = TimeSpan.FromDays(365);
}
