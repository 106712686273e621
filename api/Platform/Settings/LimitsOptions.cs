namespace Actors.Api.Settings;

/// <summary>The request size and rate limits that apply to each client.</summary>
public sealed class LimitsOptions : ISettings
{
    public static string Section => "Limits";

    /// <summary>The maximum request body size in bytes, unless a route sets its own. Default: 4 MiB.</summary>
    [Range(1024, 1 << 30, ErrorMessage = "{0} must be {1} to {2} bytes")]
    public int BodyBytes { get; set; } = 4 << 20;

    /// <summary>
    /// How many invalid secrets of one kind (such as tokens or codes) an IP address, token or reader may send in ten
    /// minutes. Further guesses of that kind are then temporarily rejected. Default: 30.
    /// </summary>
    [Range(1, 1_000_000, ErrorMessage = "{0} must be {1} to {2}")]
    public int Misses { get; set; } = 30;

    /// <summary>
    /// How many attendance lists, registers, sheets of tickets, lists of permits and data-subject exports a token or
    /// user may download in ten minutes. Default: 120.
    /// </summary>
    [Range(1, 1_000_000, ErrorMessage = "{0} must be {1} to {2}")]
    public int Exports { get; set; } = 120;

    /// <summary>
    /// How often a token or user may request ticket emails or messages to attendees in ten minutes. Default: 600.
    /// </summary>
    [Range(1, 1_000_000, ErrorMessage = "{0} must be {1} to {2}")]
    public int Mailings { get; set; } = 600;

    /// <summary>
    /// How many GET requests a token or user may make to routes that need a scope in ten minutes. By default there is
    /// no limit, because existing programs poll and page through whole lists.
    /// </summary>
    [Range(1, 1_000_000, ErrorMessage = "{0} must be {1} to {2}")]
    public int? Reads { get; set; }

    /// <summary>The duration from which a request is logged and reported as slow. Default: 00:00:01.</summary>
    [Range(typeof(TimeSpan), "00:00:00.1", "01:00:00", ErrorMessage = "{0} must be {1} to {2}")]
    public TimeSpan SlowAfter { get; set; } = TimeSpan.FromSeconds(1);
}
