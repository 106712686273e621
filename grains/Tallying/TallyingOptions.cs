namespace Actors.Tallying;

/// <summary>How tallying behaves.</summary>
internal sealed class TallyingOptions : ISettings
{
    public static string Section => "Tally";

    /// <summary>What a reader without a cursor is told of. Default: 24 hours.</summary>
    [Range(typeof(TimeSpan), "00:01:00", "365.00:00:00")]
    public TimeSpan RecentWindow { get; set; } = TimeSpan.FromHours(24);

    /// <summary>How long a phone may link with others after it last reached the server. Default: 12 hours.</summary>
    [Range(typeof(TimeSpan), "00:01:00", "7.00:00:00")]
    public TimeSpan PassLifetime { get; set; } = TimeSpan.FromHours(12);

    /// <summary>Distinct certificates whose metadata one reader may read in a minute. Default: 120.</summary>
    [Range(1, 100_000)]
    public int MetadataReadsPerMinute { get; set; } = 120;

    /// <summary>Certificates that one synchronisation asks at the same time. Default: 64.</summary>
    [Range(1, 1_000)]
    public int FanOut { get; set; } = 64;

    /// <summary>How long a certificate may take to decide before its scan is answered as not confirmed. Default: 1.5 seconds.</summary>
    [Range(typeof(TimeSpan), "00:00:00.1000000", "00:01:00")]
    public TimeSpan CallTimeout { get; set; } = TimeSpan.FromSeconds(1.5);

    /// <summary>The longest that the parts of one synchronisation may be apart. Default: 10 minutes.</summary>
    [Range(typeof(TimeSpan), "00:00:00", "1.00:00:00")]
    public TimeSpan SyncSpan { get; set; } = TimeSpan.FromMinutes(10);

    /// <summary>A scan received this long after it was made was made offline: a conflict is told to both readers. Default: 5 seconds.</summary>
    [Range(typeof(TimeSpan), "00:00:00", "01:00:00")]
    public TimeSpan LateAfter { get; set; } = TimeSpan.FromSeconds(5);

    /// <summary>The shortest time between two pushes to a reader under load. Default: 10 milliseconds.</summary>
    [Range(typeof(TimeSpan), "00:00:00.0010000", "00:00:10")]
    public TimeSpan PushInterval { get; set; } = TimeSpan.FromMilliseconds(10);

    /// <summary>Events in one push at most; who is further behind asks. Default: 500.</summary>
    [Range(1, 1_000)]
    public int PushPageSize { get; set; } = 500;

    /// <summary>Events of a campaign that a process keeps in memory, for lists while the log can't be read. Default: 50,000.</summary>
    [Range(1, 10_000_000)]
    public int RecentEvents { get; set; } = 50_000;

    /// <summary>The shortest time between two counts of who is inside that a silo asks for. Default: 200 milliseconds.</summary>
    [Range(typeof(TimeSpan), "00:00:00.0100000", "00:01:00")]
    public TimeSpan CounterInterval { get; set; } = TimeSpan.FromMilliseconds(200);

    /// <summary>How often a campaign's counts are stored while they change. Default: 5 seconds.</summary>
    [Range(typeof(TimeSpan), "00:00:00.1000000", "01:00:00")]
    public TimeSpan CountsInterval { get; set; } = TimeSpan.FromSeconds(5);

    /// <summary>How long the log keeps events. Default: 365 days.</summary>
    [Range(typeof(TimeSpan), "1.00:00:00", "36500.00:00:00")]
    public TimeSpan LogRetention { get; set; } = TimeSpan.FromDays(365);
}
