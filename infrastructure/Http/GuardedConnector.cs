using System.Net;
using System.Net.Sockets;

namespace Actors.Http;

/// <summary>
/// Connects only to public addresses, to prevent server-side request forgery. It connects to the address that it
/// validated, which defeats DNS rebinding. An internal host fails like an unknown host, so that callers cannot discover
/// internal names.
/// </summary>
public sealed class GuardedConnector(INetwork network, bool allowPrivate)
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
            "Could not connect to any address of the host.",
            last
        );
    }
}
