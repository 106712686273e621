namespace Actors.Tallying.Common;

/// <summary>Options for check-in (tallying).</summary>
public sealed class TallyingOptions : ISettings
{
    public static string Section => "Tally";

    /// <summary>
    /// How long a phone may connect directly to other phones after it last registered with the API. Default: until
    /// the event's end, but at least 12 hours and at most seven days.
    /// </summary>
    [Range(typeof(TimeSpan), "00:01:00", "7.00:00:00")]
    public TimeSpan? PassLifetime { get; set; }

    /// <summary>
    /// The number of distinct certificates whose metadata a reader may read per minute. Default: 120.
    /// </summary>
    [Range(1, 100_000)]
    public int MetadataReadsPerMinute { get; set; } = 120;

    /// <summary>
    /// The timeout for one attempt to decide a scan. A waiting door gets a response at most 1.25 seconds later.
    /// Default: 1.5 seconds.
    /// </summary>
    [Range(typeof(TimeSpan), "00:00:00.1000000", "00:01:00")]
    public TimeSpan CallTimeout { get; set; } = TimeSpan.FromSeconds(1.5);

    /// <summary>
    /// How long a request waits for the attendee list to be brought up to date, for example after a large import. It
    /// then fails with 503, before the usual 60-second timeout of a proxy.
    /// </summary>
    /// <remarks>Not a setting. Only tests change it.</remarks>
    public TimeSpan AttendeeListTimeout { get; internal set; } = TimeSpan.FromSeconds(30);

    /// <summary>
    /// How many entries and exits, and how many refusals, one reader can record per minute without raising a warning.
    /// Refusals that keep coming faster are not logged. Default: 120.
    /// </summary>
    [Range(1, 1_000_000)]
    public int MaxPassagesPerMinute { get; set; } = 120;

    /// <summary>How many walk-ins one reader can add in total. Default: 2,000.</summary>
    [Range(1, 100_000)]
    public int MaxWalkInsPerReader { get; set; } = 2_000;

    /// <summary>How many of one reader's walk-ins receive their ticket by email. Default: 500.</summary>
    [Range(0, 100_000)]
    public int MaxWalkInMailsPerReader { get; set; } = 500;

    /// <summary>
    /// How long scans are kept in the scan log. If set, it overrides the period chosen in the console. Default: 365
    /// days.
    /// </summary>
    [Range(typeof(TimeSpan), "1.00:00:00", "36500.00:00:00")]
    public TimeSpan LogRetention { get; set; } = TimeSpan.FromDays(365);
}
