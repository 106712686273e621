using System.Net;

namespace Actors.Http;

/// <summary>
/// Validates URLs that callers supply for outgoing requests, such as webhook URLs. It does no DNS lookup.
/// <see cref="GuardedConnector"/> checks the IP address when it connects.
/// </summary>
public static class OutgoingUrlRules
{
    private const int MaxEndpointLength = 2_048;
    private const string Localhost = "localhost";

    /// <summary>Returns the reason for rejecting an endpoint, or null if it is allowed.</summary>
    /// <param name="allowPrivate">Whether to allow private addresses and plain HTTP.</param>
    public static LocalizableText? Validate(string endpoint, bool allowPrivate)
    {
        if (endpoint.Length > MaxEndpointLength)
        {
            return Translatable("The endpoint is longer than 2,048 characters.");
        }

        if (
            endpoint.Trim().Any(char.IsControl)
            || !Uri.TryCreate(endpoint, UriKind.Absolute, out var uri)
            || !HasAllowedScheme(uri, allowPrivate)
        )
        {
            return Translatable("The endpoint must be an https: URL.");
        }

        if (uri.AbsoluteUri.Length > MaxEndpointLength)
        {
            return Translatable("The endpoint is longer than 2,048 characters when it is escaped.");
        }

        if (uri.UserInfo.Length > 0 || uri.Fragment.Length > 0)
        {
            return Translatable("The endpoint must not contain user information or a fragment.");
        }

        if (!allowPrivate && (IsPrivateAddress(uri) || IsLocal(uri)))
        {
            return Translatable("The endpoint is not on the public internet.");
        }

        return null;
    }

    private static bool HasAllowedScheme(Uri uri, bool allowPrivate) =>
        uri.Scheme == Uri.UriSchemeHttps || allowPrivate && uri.Scheme == Uri.UriSchemeHttp;

    private static bool IsPrivateAddress(Uri uri) =>
        IPAddress.TryParse(uri.IdnHost.TrimEnd('.'), out var address) && !PublicIpAddresses.IsPublic(address);

    internal static bool IsLocal(Uri uri)
    {
        // A host name can end with a dot, and every subdomain of localhost is local (RFC 6761, section 6.3).
        var host = uri.IdnHost.TrimEnd('.');
        return uri.IsLoopback
            || host.Equals(Localhost, StringComparison.OrdinalIgnoreCase)
            || host.EndsWith("." + Localhost, StringComparison.OrdinalIgnoreCase);
    }
}
