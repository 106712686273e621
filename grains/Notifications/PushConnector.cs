using System.Diagnostics.CodeAnalysis;
using System.Net;
using System.Net.Sockets;

namespace Actors.Notifications;

/// <summary>
/// Connects only to public addresses, to prevent server-side request forgery. It connects to the address that it
/// validated, which defeats DNS rebinding. An internal host fails like an unknown host, so that callers cannot discover
/// internal names.
/// </summary>
internal sealed class PushConnector(IPushNetwork network, bool allowPrivate)
{
    public async ValueTask<Stream> ConnectAsync(DnsEndPoint endPoint, CancellationToken cancellationToken)
    {
        var found = IPAddress.TryParse(endPoint.Host, out var literal)
            ? [literal]
            : await network.ResolveAsync(endPoint.Host, cancellationToken);
        var allowed = allowPrivate ? found : [.. found.Where(PublicAddresses.IsPublic)];
        if (allowed.Length == 0)
        {
            throw new SocketException((int)SocketError.HostNotFound);
        }

        SocketException? last = null;
        foreach (var address in allowed)
        {
            try
            {
                return await network.ConnectAsync(new IPEndPoint(address, endPoint.Port), cancellationToken);
            }
            catch (SocketException exception)
            {
                // Try the next address. Only the last error is reported.
                last = exception;
            }
        }

        throw new HttpRequestException(
            HttpRequestError.ConnectionError,
            "Could not connect to any address of the push service.",
            last
        );
    }
}

/// <summary>Abstracts DNS and TCP connections, so that tests can replace them.</summary>
internal interface IPushNetwork
{
    /// <exception cref="SocketException">The host cannot be resolved.</exception>
    Task<IPAddress[]> ResolveAsync(string host, CancellationToken cancellationToken);

    /// <exception cref="SocketException">The connection failed.</exception>
    ValueTask<Stream> ConnectAsync(IPEndPoint endPoint, CancellationToken cancellationToken);
}

/// <inheritdoc cref="IPushNetwork"/>
internal sealed class PushNetwork : IPushNetwork
{
    public Task<IPAddress[]> ResolveAsync(string host, CancellationToken cancellationToken) =>
        Dns.GetHostAddressesAsync(host, cancellationToken);

    public async ValueTask<Stream> ConnectAsync(IPEndPoint endPoint, CancellationToken cancellationToken)
    {
        var socket = new Socket(endPoint.AddressFamily, SocketType.Stream, ProtocolType.Tcp) { NoDelay = true };
        try
        {
            await socket.ConnectAsync(endPoint, cancellationToken);
            return new NetworkStream(socket, ownsSocket: true);
        }
        catch
        {
            socket.Dispose();
            throw;
        }
    }
}

/// <summary>Distinguishes public IP addresses from special-purpose ones (RFC 6890 and its successors).</summary>
internal static class PublicAddresses
{
    private static readonly IPNetwork[] s_special =
    [
        .. new[]
        {
            "0.0.0.0/8",
            "10.0.0.0/8",
            "100.64.0.0/10",
            "127.0.0.0/8",
            "169.254.0.0/16",
            "172.16.0.0/12",
            "192.0.0.0/24",
            "192.0.2.0/24",
            "192.88.99.0/24",
            "192.168.0.0/16",
            "198.18.0.0/15",
            "198.51.100.0/24",
            "203.0.113.0/24",
            "224.0.0.0/3",
            "100::/64",
            "2001::/23",
            "2001:db8::/32",
            "2002::/16",
            "3fff::/20",
            "5f00::/16",
            "fc00::/7",
            "fe80::/9",
            "ff00::/8",
        }.Select(IPNetwork.Parse),
    ];

    private static readonly IPNetwork s_global = IPNetwork.Parse("2000::/3");
    private static readonly IPNetwork s_nat64 = IPNetwork.Parse("64:ff9b::/96");

    public static bool IsPublic(IPAddress address)
    {
        if (address.IsIPv4MappedToIPv6)
        {
            return IsPublic(address.MapToIPv4());
        }

        if (s_nat64.Contains(address))
        {
            // The last four bytes of a NAT64 address are the real IPv4 destination.
            return IsPublic(new IPAddress(address.GetAddressBytes().AsSpan(12, 4)));
        }

        return (address.AddressFamily is AddressFamily.InterNetwork || s_global.Contains(address))
            && !s_special.Any(network => network.Contains(address));
    }
}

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
