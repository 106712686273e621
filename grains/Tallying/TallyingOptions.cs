namespace Actors.Tallying;

/// <summary>Options for check-in (tallying).</summary>
public sealed class TallyingOptions : ISettings
{
    public static string Section => "Tally";

    /// <summary>How much scan history an older client receives on its first sync. Default: 24 hours.</summary>
    [Range(typeof(TimeSpan), "00:01:00", "365.00:00:00")]
    public TimeSpan RecentWindow { get; set; } = TimeSpan.FromHours(24);

    /// <summary>
    /// How long a phone may connect directly to other phones after it last registered with the API. Default: 12 hours.
    /// </summary>
    [Range(typeof(TimeSpan), "00:01:00", "7.00:00:00")]
    public TimeSpan PassLifetime { get; set; } = TimeSpan.FromHours(12);

    /// <summary>
    /// The number of distinct certificates whose metadata a reader may read per minute. Default: 120.
    /// </summary>
    [Range(1, 100_000)]
    public int MetadataReadsPerMinute { get; set; } = 120;

    /// <summary>
    /// The maximum number of certificate grains that are called concurrently for one batch of scans. Default: 64.
    /// </summary>
    [Range(1, 1_000)]
    public int FanOut { get; set; } = 64;

    /// <summary>
    /// The timeout for deciding one scan, including retries. After it, the scan is reported as unconfirmed.
    /// Default: 1.5 seconds.
    /// </summary>
    [Range(typeof(TimeSpan), "00:00:00.1000000", "00:01:00")]
    public TimeSpan CallTimeout { get; set; } = TimeSpan.FromSeconds(1.5);

    /// <summary>
    /// The maximum duration of an upload that consists of several batches. A batch that arrives after this time starts
    /// a new upload. Default: 10 minutes.
    /// </summary>
    [Range(typeof(TimeSpan), "00:00:00", "1.00:00:00")]
    public TimeSpan SyncSpan { get; set; } = TimeSpan.FromMinutes(10);

    /// <summary>
    /// For clients that do not report what the door answered: a scan that is uploaded more than this long after it was
    /// made is assumed to have been admitted offline. Default: 5 seconds.
    /// </summary>
    [Range(typeof(TimeSpan), "00:00:00", "01:00:00")]
    public TimeSpan LateAfter { get; set; } = TimeSpan.FromSeconds(5);

    /// <summary>The minimum interval between two pushes of scan events to a reader. Default: 10 milliseconds.</summary>
    [Range(typeof(TimeSpan), "00:00:00.0010000", "00:00:10")]
    public TimeSpan PushInterval { get; set; } = TimeSpan.FromMilliseconds(10);

    /// <summary>
    /// The maximum number of scan events in one push. If there are more, readers fetch them themselves.
    /// Default: 500.
    /// </summary>
    [Range(1, 1_000)]
    public int PushPageSize { get; set; } = 500;

    /// <summary>
    /// How many recent scan events a silo caches per campaign, so that it can still list them while the database is
    /// unavailable. A silo with little memory caches fewer (see <see cref="MemoryBudget"/>). Default: 50,000.
    /// </summary>
    [Range(1, 10_000_000)]
    public int RecentEvents { get; set; } = 50_000;

    /// <summary>
    /// The minimum interval at which a silo refreshes occupancy counters. It is multiplied by the number of silos with
    /// readers of the campaign, up to five. Default: 200 milliseconds.
    /// </summary>
    [Range(typeof(TimeSpan), "00:00:00.0100000", "00:01:00")]
    public TimeSpan CounterInterval { get; set; } = TimeSpan.FromMilliseconds(200);

    /// <summary>How often a campaign's statistics are saved while scans are arriving. Default: 5 seconds.</summary>
    [Range(typeof(TimeSpan), "00:00:00.1000000", "01:00:00")]
    public TimeSpan CountsInterval { get; set; } = TimeSpan.FromSeconds(5);

    /// <summary>
    /// How long an API request waits for the attendee list to be brought up to date, for example after a large import.
    /// After this time, the request fails with 503. Default: 30 seconds.
    /// </summary>
    [Range(typeof(TimeSpan), "00:00:00", "00:10:00")]
    public TimeSpan AttendeeListTimeout { get; set; } = TimeSpan.FromSeconds(30);

    /// <summary>
    /// How many admitted entries and exits one reader can record per minute without raising a warning. Default: 120.
    /// </summary>
    [Range(1, 1_000_000)]
    public int MaxPassagesPerMinute { get; set; } = 120;

    /// <summary>
    /// How long a request to void scans or to check everybody out waits for the result. After this time, the response
    /// is 202 and the work continues in the background. Default: 15 seconds.
    /// </summary>
    [Range(typeof(TimeSpan), "00:00:00", "00:01:00")]
    public TimeSpan BulkScanWait { get; set; } = TimeSpan.FromSeconds(15);

    /// <summary>How many walk-ins one reader can add in total. Default: 2,000.</summary>
    [Range(1, 100_000)]
    public int MaxWalkInsPerReader { get; set; } = 2_000;

    /// <summary>How many of one reader's walk-ins receive their ticket by email. Default: 500.</summary>
    [Range(0, 100_000)]
    public int MaxWalkInMailsPerReader { get; set; } = 500;

    /// <summary>How long scans are kept in the scan log. Default: 365 days.</summary>
    [Range(typeof(TimeSpan), "1.00:00:00", "36500.00:00:00")]
    public TimeSpan LogRetention { get; set; } = TimeSpan.FromDays(365);
}
