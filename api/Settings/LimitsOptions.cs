namespace Actors.Api.Settings;

/// <summary>The request size and rate limits that apply to each client.</summary>
internal sealed class LimitsOptions : ISettings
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
}
