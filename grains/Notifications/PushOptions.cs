namespace Actors.Notifications;

/// <summary>Settings for storing and delivering notifications.</summary>
public sealed class PushOptions : ISettings
{
    public static string Section => "Push";

    /// <summary>The maximum number of devices per user. Adding another removes the oldest. Default: 10.</summary>
    [Range(1, 100, ErrorMessage = "{0} must be {1} to {2}")]
    public int MaxDevices { get; set; } = 10;

    /// <summary>How long a delivery is retried, unless its notification expires earlier. Default: 24 hours.</summary>
    [Range(typeof(TimeSpan), "00:01:00", "28.00:00:00", ErrorMessage = "{0} must be {1} to {2}")]
    public TimeSpan GiveUpAfter { get; set; } = TimeSpan.FromHours(24);

    /// <summary>The delay before the first retry. It doubles with each attempt. Default: 15 seconds.</summary>
    [Range(typeof(TimeSpan), "00:00:00.0100000", "01:00:00", ErrorMessage = "{0} must be {1} to {2}")]
    public TimeSpan RetryDelay { get; set; } = TimeSpan.FromSeconds(15);

    /// <summary>The maximum delay between retries. Default: 1 hour.</summary>
    [Range(typeof(TimeSpan), "00:00:01", "1.00:00:00", ErrorMessage = "{0} must be {1} to {2}")]
    public TimeSpan MaxRetryDelay { get; set; } = TimeSpan.FromHours(1);

    /// <summary>
    /// The maximum number of concurrent requests from each of a push service's eight queues. Default: 32.
    /// </summary>
    [Range(1, 1_000, ErrorMessage = "{0} must be {1} to {2}")]
    public int Window { get; set; } = 32;

    /// <summary>The number of recipients of a message that are notified concurrently. Default: 64.</summary>
    [Range(1, 1_000, ErrorMessage = "{0} must be {1} to {2}")]
    public int FanOut { get; set; } = 64;

    /// <summary>How often to check for scheduled or interrupted work. Default: 5 seconds.</summary>
    [Range(typeof(TimeSpan), "00:00:00.1000000", "01:00:00", ErrorMessage = "{0} must be {1} to {2}")]
    public TimeSpan SweepInterval { get; set; } = TimeSpan.FromSeconds(5);

    /// <summary>
    /// How long notifications are kept. If set, it overrides the period chosen in the console. Default: 90 days.
    /// </summary>
    [Range(typeof(TimeSpan), "1.00:00:00", "3650.00:00:00", ErrorMessage = "{0} must be {1} to {2}")]
    public TimeSpan KeepNotifications { get; set; } = NotificationRetention.Notifications.Default;

    /// <summary>
    /// How long delivery records are kept. If set, it overrides the period chosen in the console. Default: 30 days.
    /// </summary>
    [Range(typeof(TimeSpan), "1.00:00:00", "3650.00:00:00", ErrorMessage = "{0} must be {1} to {2}")]
    public TimeSpan KeepDeliveries { get; set; } = NotificationRetention.Deliveries.Default;

    /// <summary>
    /// The mailto: or https: address at which push services can contact the operator (RFC 8292, section 2.1). Apple
    /// rejects all messages unless it is a public address.
    /// </summary>
    [NotSecret]
    public string? Subject { get; set; }

    /// <summary>The VAPID public key: 65 bytes as base64url. If not set, a key pair is generated and stored.</summary>
    [NotSecret]
    public string? PublicKey { get; set; }

    /// <summary>The matching VAPID private key: 32 bytes as base64url.</summary>
    public string? PrivateKey { get; set; }

    /// <summary>
    /// Whether to allow push endpoints that use plain HTTP or a private IP address. For tests and demos. Default:
    /// false.
    /// </summary>
    public bool AllowPrivateEndpoints { get; set; }

    /// <summary>
    /// Whether to use HTTP/2 without TLS (h2c) for http:// push endpoints. For tests and benchmarks. Default: false.
    /// </summary>
    public bool Http2Cleartext { get; set; }

    /// <summary>
    /// Whether to offer simulated devices. Default: enabled in single-process mode after <c>api demo</c> has run.
    /// </summary>
    public bool? Demo { get; set; }

    /// <summary>
    /// Restricts push endpoints to these hosts and their subdomains, such as <c>push.apple.com</c>. Default: any public
    /// host.
    /// </summary>
    [NotSecret]
    public IReadOnlyList<string> AllowedHosts { get; set; } = [];

    /// <summary>The lifetime of the user tokens that a portal creates. Default: 1 hour.</summary>
    [Range(typeof(TimeSpan), "00:01:00", "7.00:00:00", ErrorMessage = "{0} must be {1} to {2}")]
    public TimeSpan UserTokenLifetime { get; set; } = TimeSpan.FromHours(1);

    public IEnumerable<string> Validate()
    {
        if (Subject is not null && VapidSubject.Normalise(Subject) is null)
        {
            yield return "Push:Subject must be one mailto: or https: address without spaces, "
                + "such as mailto:it@example.org.";
        }

        if (PublicKey is null != PrivateKey is null)
        {
            yield return "Push:PublicKey and Push:PrivateKey belong together: set both or neither. "
                + "Generate a pair with api -- vapid.";
        }
        else if (PublicKey is not null && !VapidKeyPair.TryParse(PublicKey, PrivateKey!, out _, out var error))
        {
            yield return error;
        }
    }
}
