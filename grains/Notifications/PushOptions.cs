namespace Actors.Notifications;

/// <summary>Settings for storing and delivering notifications.</summary>
public sealed class PushOptions : ISettings
{
    public static string Section => "Push";

    /// <summary>
    /// The delay before the first retry, in which a busy push service can recover. It doubles with each attempt.
    /// </summary>
    /// <remarks>Not a setting. Only tests change it.</remarks>
    public TimeSpan RetryDelay { get; internal set; } = TimeSpan.FromSeconds(15);

    /// <summary>Returns a number from 0 to 1 that spreads the retries. Only tests change it.</summary>
    internal Func<double> GetRetryJitter { get; set; } = Random.Shared.NextDouble;

    /// <summary>How often to check for scheduled or interrupted work. A scheduled message can be this late.</summary>
    /// <remarks>Not a setting. Only tests change it.</remarks>
    public TimeSpan SweepInterval { get; internal set; } = TimeSpan.FromSeconds(5);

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
    [AlternativeNames("PWA_VAPID_PUBLIK_KEY"), NotSecret]
    public string? PublicKey { get; set; }

    /// <summary>The matching VAPID private key: 32 bytes as base64url.</summary>
    [AlternativeNames("PWA_VAPID_PRIVATE_KEY")]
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
                + "Generate a pair with actors vapid.";
        }
        else if (PublicKey is not null && !VapidKeyPair.TryParse(PublicKey, PrivateKey!, out _, out var error))
        {
            yield return error;
        }
    }
}
