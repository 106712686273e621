namespace Actors.Notifications;

/// <summary>How notifications are kept and sent.</summary>
internal sealed class PushOptions : ISettings
{
    public static string Section => "Push";

    /// <summary>Devices of one user at most; the oldest makes room. Default: 10.</summary>
    [Range(1, 100, ErrorMessage = "{0} must be {1} to {2}")]
    public int MaxDevices { get; set; } = 10;

    /// <summary>How long a delivery is tried, where its notification does not end before. Default: 24 hours.</summary>
    [Range(typeof(TimeSpan), "00:01:00", "28.00:00:00", ErrorMessage = "{0} must be {1} to {2}")]
    public TimeSpan GiveUpAfter { get; set; } = TimeSpan.FromHours(24);

    /// <summary>The wait before something is sent again for the first time; it doubles each time. Default: 15 seconds.</summary>
    [Range(typeof(TimeSpan), "00:00:00.0100000", "01:00:00", ErrorMessage = "{0} must be {1} to {2}")]
    public TimeSpan RetryDelay { get; set; } = TimeSpan.FromSeconds(15);

    /// <summary>The longest wait before something is sent again. Default: 1 hour.</summary>
    [Range(typeof(TimeSpan), "00:00:01", "1.00:00:00", ErrorMessage = "{0} must be {1} to {2}")]
    public TimeSpan MaxRetryDelay { get; set; } = TimeSpan.FromHours(1);

    /// <summary>How much is under way to one push service from one of its queues. Default: 32.</summary>
    [Range(1, 1_000, ErrorMessage = "{0} must be {1} to {2}")]
    public int Window { get; set; } = 32;

    /// <summary>How many users a message tells at the same time. Default: 64.</summary>
    [Range(1, 1_000, ErrorMessage = "{0} must be {1} to {2}")]
    public int FanOut { get; set; } = 64;

    /// <summary>How often what was left by a process that ended is looked for. Default: 5 seconds.</summary>
    [Range(typeof(TimeSpan), "00:00:00.1000000", "01:00:00", ErrorMessage = "{0} must be {1} to {2}")]
    public TimeSpan SweepInterval { get; set; } = TimeSpan.FromSeconds(5);

    /// <summary>How long notifications are kept. Default: 90 days.</summary>
    [Range(typeof(TimeSpan), "1.00:00:00", "3650.00:00:00", ErrorMessage = "{0} must be {1} to {2}")]
    public TimeSpan KeepNotifications { get; set; } = TimeSpan.FromDays(90);

    /// <summary>How long deliveries are kept. Default: 30 days.</summary>
    [Range(typeof(TimeSpan), "1.00:00:00", "3650.00:00:00", ErrorMessage = "{0} must be {1} to {2}")]
    public TimeSpan KeepDeliveries { get; set; } = TimeSpan.FromDays(30);

    /// <summary>Whom push services write to when something is wrong with what we send: mailto:… or https:… (RFC 8292, section 2.1). Apple refuses everything without one that is reachable.</summary>
    [NotSecret]
    public string? Subject { get; set; }

    /// <summary>The public key by which push services know us: 65 bytes as base64url. Made and kept at the first start when absent.</summary>
    [NotSecret]
    public string? PublicKey { get; set; }

    /// <summary>The private key that belongs to it: 32 bytes as base64url.</summary>
    public string? PrivateKey { get; set; }

    /// <summary>Whether endpoints may be http and on private addresses: for tests and demos. Default: false.</summary>
    public bool AllowPrivateEndpoints { get; set; }

    /// <summary>Whether http endpoints speak HTTP/2, which is then not asked but presumed: for push services of tests and benchmarks. Default: false.</summary>
    public bool Http2Cleartext { get; set; }

    /// <summary>Whether there are simulated devices for those who try. Default: while this process is alone.</summary>
    public bool? Demo { get; set; }

    /// <summary>Only endpoints on these hosts, and on hosts below them, such as <c>push.apple.com</c>. Default: any public host.</summary>
    [NotSecret]
    public IReadOnlyList<string> AllowedHosts { get; set; } = [];

    /// <summary>How long a token that a portal makes for a user is good. Default: 1 hour.</summary>
    [Range(typeof(TimeSpan), "00:01:00", "7.00:00:00", ErrorMessage = "{0} must be {1} to {2}")]
    public TimeSpan UserTokenLifetime { get; set; } = TimeSpan.FromHours(1);

    public IEnumerable<string> Problems()
    {
        if (Subject is not null && !IsSubject(Subject))
        {
            yield return "Push:Subject must be a mailto: or https: address, such as mailto:it@example.org.";
        }

        if (PublicKey is null != PrivateKey is null)
        {
            yield return "Push:PublicKey and Push:PrivateKey belong together: give both or none (api -- vapid makes a pair).";
        }
        else if (PublicKey is not null && !VapidKeyPair.TryParse(PublicKey, PrivateKey!, out _, out var wrong))
        {
            yield return wrong;
        }
    }

    private static bool IsSubject(string subject) =>
        Uri.TryCreate(subject, UriKind.Absolute, out var uri)
        && (uri.Scheme == Uri.UriSchemeMailto || uri.Scheme == Uri.UriSchemeHttps);
}
