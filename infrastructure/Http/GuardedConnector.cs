using System.Net;
using System.Net.Sockets;

namespace Actors.Http;

/// <summary>Opens outgoing connections only to public IP addresses, to prevent server-side request forgery.</summary>
/// <remarks>
/// The host name is resolved once, and the connection goes to the validated IP address. This defeats DNS rebinding. An
/// internal host fails with the same error as an unknown host, so that callers cannot discover internal names.
/// </remarks>
public sealed class GuardedConnector(INetwork network, bool allowPrivate)
{
    public async ValueTask<Stream> ConnectAsync(DnsEndPoint endPoint, CancellationToken cancellationToken)
    {
        var found = IPAddress.TryParse(endPoint.Host, out var literal)
            ? [literal]
            : await network.ResolveAsync(endPoint.Host, cancellationToken);
        var allowed = allowPrivate ? found : [.. found.Where(PublicIpAddresses.IsPublic)];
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
