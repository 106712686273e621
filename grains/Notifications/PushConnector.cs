using System.Diagnostics.CodeAnalysis;
using System.Net;
using System.Net.Sockets;

namespace Actors.Notifications;

/// <summary>
/// Connects to where an endpoint leads, unless that is inside: the address that was judged is the one connected to, whatever
/// the name says next. A name of the inside fails as one that does not exist, or its answers would tell which names exist.
/// </summary>
internal sealed class PushConnector(IPushNetwork network, bool allowPrivate)
{
    public async ValueTask<Stream> ConnectAsync(DnsEndPoint end, CancellationToken cancellationToken)
    {
        var found = IPAddress.TryParse(end.Host, out var literal)
            ? [literal]
            : await network.ResolveAsync(end.Host, cancellationToken);
        var allowed = allowPrivate ? found : [.. found.Where(PublicAddresses.Include)];
        if (allowed.Length == 0)
        {
            throw new SocketException((int)SocketError.HostNotFound);
        }

        SocketException? last = null;
        foreach (var address in allowed)
        {
            try
            {
                return await network.ConnectAsync(new IPEndPoint(address, end.Port), cancellationToken);
            }
            catch (SocketException failure)
            {
                // the next address may answer; the last failure is told
                last = failure;
            }
        }

        throw new HttpRequestException(
            HttpRequestError.ConnectionError,
            "No address of the push service answers.",
            last
        );
    }
}

internal interface IPushNetwork
{
    /// <exception cref="SocketException">There are none.</exception>
    Task<IPAddress[]> ResolveAsync(string host, CancellationToken cancellationToken);

    /// <exception cref="SocketException">It does not answer.</exception>
    ValueTask<Stream> ConnectAsync(IPEndPoint end, CancellationToken cancellationToken);
}

/// <inheritdoc cref="IPushNetwork"/>
internal sealed class PushNetwork : IPushNetwork
{
    public Task<IPAddress[]> ResolveAsync(string host, CancellationToken cancellationToken) =>
        Dns.GetHostAddressesAsync(host, cancellationToken);

    public async ValueTask<Stream> ConnectAsync(IPEndPoint end, CancellationToken cancellationToken)
    {
        var socket = new Socket(end.AddressFamily, SocketType.Stream, ProtocolType.Tcp) { NoDelay = true };
        try
        {
            await socket.ConnectAsync(end, cancellationToken);
            return new NetworkStream(socket, ownsSocket: true);
        }
        catch
        {
            socket.Dispose();
            throw;
        }
    }
}

/// <summary>Which addresses are of the public internet (the registries of RFC 6890 and its successors).</summary>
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
    private static readonly IPNetwork s_translated = IPNetwork.Parse("64:ff9b::/96");

    public static bool Include(IPAddress address) =>
        address.IsIPv4MappedToIPv6 ? Include(address.MapToIPv4())
        // an IPv4 address within: where the packets end
        : s_translated.Contains(address) ? Include(new IPAddress(address.GetAddressBytes().AsSpan(12, 4)))
        : (address.AddressFamily is AddressFamily.InterNetwork || s_global.Contains(address))
            && !s_special.Any(network => network.Contains(address));
}

/// <summary>Which endpoints may be subscribed, judged by their text alone; where they lead is judged when something is sent.</summary>
internal sealed class PushEndpointRules(IOptions<PushOptions> settings)
{
    private const string Localhost = "localhost";
    private readonly PushOptions _settings = settings.Value;

    public bool IsAllowed(string endpoint, [NotNullWhen(true)] out Uri? uri, [NotNullWhen(false)] out string? reason)
    {
        reason =
            endpoint.Length > 2_048 ? "The endpoint is longer than 2,048 characters."
            : !Uri.TryCreate(endpoint, UriKind.Absolute, out uri) || !IsWeb(uri) ? "The endpoint is no https: address."
            : uri.AbsoluteUri.Length > 2_048 ? "The endpoint is longer than 2,048 characters when it is escaped."
            : uri.UserInfo.Length > 0 || uri.Fragment.Length > 0
                ? "The endpoint has a user or a fragment, which no push service gives."
            : !_settings.AllowPrivateEndpoints
            && IPAddress.TryParse(uri.IdnHost, out var address)
            && !PublicAddresses.Include(address)
                ? "The endpoint is not on the public internet."
            : !_settings.AllowPrivateEndpoints && IsLocal(uri) ? "The endpoint is not on the public internet."
            : !IsKnown(uri.IdnHost) ? "The endpoint's host is not among those of the setting Push:AllowedHosts."
            : null;
        uri = reason is null ? new Uri(endpoint) : null;
        return reason is null;
    }

    private bool IsWeb(Uri uri) =>
        uri.Scheme == Uri.UriSchemeHttps || _settings.AllowPrivateEndpoints && uri.Scheme == Uri.UriSchemeHttp;

    // a name may end with a point, and all below localhost is this machine (RFC 6761, section 6.3)
    private static bool IsLocal(Uri uri) =>
        uri.IsLoopback
        || uri.IdnHost.TrimEnd('.') is var host
            && (
                host.Equals(Localhost, StringComparison.OrdinalIgnoreCase)
                || host.EndsWith("." + Localhost, StringComparison.OrdinalIgnoreCase)
            );

    private bool IsKnown(string host) =>
        _settings.AllowedHosts.Count == 0
        || _settings.AllowedHosts.Any(allowed =>
            host.Equals(allowed, StringComparison.OrdinalIgnoreCase)
            || host.EndsWith("." + allowed, StringComparison.OrdinalIgnoreCase)
        );
}
