using System.Diagnostics.CodeAnalysis;
using System.Net;

namespace Actors.Notifications;

/// <summary>
/// Validates subscription endpoints without resolving them. <see cref="PushConnector"/> checks the resolved addresses
/// when a message is sent.
/// </summary>
internal sealed class PushEndpointRules(IOptions<PushOptions> settings)
{
    private const int MaxEndpointLength = 2_048;
    private const string Localhost = "localhost";
    private readonly PushOptions _settings = settings.Value;

    public bool IsAllowed(string endpoint, [NotNullWhen(true)] out Uri? uri, [NotNullWhen(false)] out string? reason)
    {
        reason = Validate(endpoint);
        if (reason is not null)
        {
            uri = null;
            return false;
        }

        uri = new Uri(endpoint);
        return true;
    }

    /// <summary>Returns the reason for rejecting an endpoint, or null if it is allowed.</summary>
    private string? Validate(string endpoint)
    {
        if (endpoint.Length > MaxEndpointLength)
        {
            return "The endpoint is longer than 2,048 characters.";
        }

        if (!Uri.TryCreate(endpoint, UriKind.Absolute, out var uri) || !HasAllowedScheme(uri))
        {
            return "The endpoint must be an https: URL.";
        }

        if (uri.AbsoluteUri.Length > MaxEndpointLength)
        {
            return "The endpoint is longer than 2,048 characters when it is escaped.";
        }

        if (uri.UserInfo.Length > 0 || uri.Fragment.Length > 0)
        {
            return "The endpoint must not contain user information or a fragment.";
        }

        if (!_settings.AllowPrivateEndpoints && (IsPrivateAddress(uri) || IsLocal(uri)))
        {
            return "The endpoint is not on the public internet.";
        }

        return IsAllowedHost(uri.IdnHost) ? null : "The endpoint's host is not listed in Push:AllowedHosts.";
    }

    private bool HasAllowedScheme(Uri uri) =>
        uri.Scheme == Uri.UriSchemeHttps || _settings.AllowPrivateEndpoints && uri.Scheme == Uri.UriSchemeHttp;

    private static bool IsPrivateAddress(Uri uri) =>
        IPAddress.TryParse(uri.IdnHost, out var address) && !PublicAddresses.IsPublic(address);

    private static bool IsLocal(Uri uri)
    {
        // A host name can end with a dot, and every subdomain of localhost is local (RFC 6761, section 6.3).
        var host = uri.IdnHost.TrimEnd('.');
        return uri.IsLoopback
            || host.Equals(Localhost, StringComparison.OrdinalIgnoreCase)
            || host.EndsWith("." + Localhost, StringComparison.OrdinalIgnoreCase);
    }

    private bool IsAllowedHost(string host) =>
        _settings.AllowedHosts.Count == 0
        || _settings.AllowedHosts.Any(allowed =>
            host.Equals(allowed, StringComparison.OrdinalIgnoreCase)
            || host.EndsWith("." + allowed, StringComparison.OrdinalIgnoreCase)
        );
}
