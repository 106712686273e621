using System.Net;
using System.Net.Sockets;

namespace Actors.Http;

/// <summary>Abstracts DNS and TCP connections, so that tests can replace them.</summary>
public interface INetwork
{
    /// <exception cref="SocketException">The host cannot be resolved.</exception>
    Task<IPAddress[]> ResolveAsync(string host, CancellationToken cancellationToken);

    /// <exception cref="SocketException">The connection failed.</exception>
    ValueTask<Stream> ConnectAsync(IPEndPoint endPoint, CancellationToken cancellationToken);
}
