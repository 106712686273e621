using Actors.Http;

namespace Actors.Webhooks;

/// <summary>Options for webhook destinations and event retention.</summary>
public sealed class WebhookOptions : ISettings
{
    public static string Section => "Webhooks";

    /// <summary>
    /// The hosts that webhooks and shop connections may reach on a private network or over plain HTTP. Write each host
    /// name or IP address as it appears in the URL. Default: none.
    /// </summary>
    [NotSecret]
    public IReadOnlyList<string> InternalHosts { get; set; } = [];

    /// <summary>
    /// How long events are kept, delivered or not. If set, it overrides the period chosen in the console. Default: 30
    /// days.
    /// </summary>
    [Range(typeof(TimeSpan), "2.00:00:00", "3650.00:00:00")]
    public TimeSpan Retention { get; set; } = TimeSpan.FromDays(30);

    public bool IsInternalHost(string host) =>
        InternalHosts.Any(allowed =>
            allowed.Trim('[', ']').Equals(host.Trim('[', ']'), StringComparison.OrdinalIgnoreCase)
        );

    /// <summary>
    /// Validates a webhook URL. The resolved IP address is checked later, on each connection.
    /// </summary>
    public bool IsUrlAllowed(string url)
    {
        try
        {
            return OutgoingUrlRules.Validate(url, allowPrivate: IsInternalHost(new Uri(url).IdnHost)) is null;
        }
        catch (UriFormatException)
        {
            // Uri.TryCreate would not be enough, because it accepts hosts for which IdnHost throws.
            return false;
        }
    }

    public IEnumerable<string> Validate() =>
        InternalHosts
            .Where(host => Uri.CheckHostName(host) is UriHostNameType.Unknown)
            .Select(host =>
                $"Webhooks:InternalHosts contains '{host}'. "
                + "Use only host names and IP addresses, without a scheme, port or path."
            );
}
