using System.Diagnostics.CodeAnalysis;
using Actors.Http;

namespace Actors.Notifications;

/// <summary>
/// Checks whether Actors may send to a push endpoint URL. The URL must satisfy <see cref="OutgoingUrlRules"/> and
/// <c>Push:AllowedHosts</c>.
/// </summary>
public sealed class PushEndpointRules(IOptions<PushOptions> settings)
{
    // Domains that exist only in private networks, if at all (RFC 2606, RFC 6762, RFC 7686, RFC 8375, RFC 9476).
    private static readonly string[] s_privateDomains =
    [
        "example",
        "local",
        "internal",
        "alt",
        "onion",
        "lan",
        "localdomain",
        "home.arpa",
    ];

    private static readonly string[] s_browserHosts =
    [
        "fcm.googleapis.com",
        "jmt17.google.com",
        "updates.push.services.mozilla.com",
    ];

    // Apple and Microsoft document only the domain of their push services.
    private static readonly string[] s_browserDomains = ["push.apple.com", "notify.windows.com"];

    private readonly PushOptions _settings = settings.Value;

    /// <summary>
    /// Returns whether the endpoint is a placeholder that can never be reached. Chromium browsers report a dead
    /// subscription with the host <c>permanently-removed.invalid</c>, and no name under <c>.invalid</c> resolves
    /// (RFC 6761, section 6.4).
    /// </summary>
    public static bool IsRemoved(Uri endpoint) => endpoint.IsAbsoluteUri && IsInDomain(endpoint.IdnHost, "invalid");

    public bool IsAllowed(
        string endpoint,
        [NotNullWhen(true)] out Uri? uri,
        [NotNullWhen(false)] out LocalizableText? reason
    )
    {
        uri = null;
        reason = OutgoingUrlRules.Validate(endpoint, _settings.AllowPrivateEndpoints);
        if (reason is not null)
        {
            return false;
        }

        var parsed = new Uri(endpoint);
        if (IsRemoved(parsed))
        {
            reason = Translatable("The browser has removed this subscription. Unsubscribe, and then subscribe again.");
            return false;
        }

        if (!_settings.AllowPrivateEndpoints && HasPrivateName(parsed))
        {
            reason = Translatable("The endpoint is not on the public internet.");
            return false;
        }

        if (!IsAllowedHost(parsed.IdnHost))
        {
            reason = Translatable("The endpoint's host is not listed in Push:AllowedHosts.");
            return false;
        }

        uri = parsed;
        return true;
    }

    /// <summary>
    /// Returns whether a caller without an account may register the endpoint. Such callers must not choose where
    /// Actors sends requests, so only the browsers' push services are allowed, unless the operator has listed others.
    /// </summary>
    public bool IsAllowedWithoutAccount(string endpoint)
    {
        if (!IsAllowed(endpoint, out var uri, out _))
        {
            return false;
        }

        var isKnownHost =
            _settings.AllowedHosts.Count > 0
            || s_browserHosts.Contains(uri.IdnHost, StringComparer.Ordinal)
            || Array.Exists(s_browserDomains, domain => IsInDomain(uri.IdnHost, domain));
        return _settings.AllowPrivateEndpoints || (isKnownHost && uri is { IsDefaultPort: true, Fragment: "" });
    }

    private static bool HasPrivateName(Uri endpoint)
    {
        var host = endpoint.IdnHost.TrimEnd('.');
        var isSingleLabel =
            endpoint.HostNameType is UriHostNameType.Dns && !host.Contains('.', StringComparison.Ordinal);
        return isSingleLabel || Array.Exists(s_privateDomains, domain => IsInDomain(host, domain));
    }

    private static bool IsInDomain(string host, string domain) =>
        $".{host.TrimEnd('.')}".EndsWith($".{domain}", StringComparison.OrdinalIgnoreCase);

    private bool IsAllowedHost(string host) =>
        _settings.AllowedHosts.Count == 0 || _settings.AllowedHosts.Any(allowed => IsInDomain(host, allowed));
}
