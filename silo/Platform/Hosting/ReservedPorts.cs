using System.Collections.Concurrent;
using System.Net;
using System.Net.Sockets;
using Microsoft.AspNetCore.Server.Kestrel.Transport.Sockets;

namespace Actors.Silo.Hosting;

/// <summary>
/// The ports that the operating system chose for a silo. Orleans must know them long before it listens, so they stay
/// bound until then. Otherwise another process could take one, and the silo would not start.
/// </summary>
internal sealed class ReservedPorts : IDisposable
{
    private readonly ConcurrentDictionary<EndPoint, Socket> _sockets = new();

    /// <summary>Binds a free port of a local address.</summary>
    public IPEndPoint Reserve(IPAddress address)
    {
        var socket = SocketTransportOptions.CreateDefaultBoundListenSocket(new IPEndPoint(address, port: 0));
        var endpoint = new IPEndPoint(address, ((IPEndPoint)socket.LocalEndPoint!).Port);
        _sockets[endpoint] = socket;
        return endpoint;
    }

    /// <summary>Hands over the socket that was reserved for an endpoint, or binds a new one.</summary>
    public Socket Bind(EndPoint endpoint) =>
        _sockets.TryRemove(endpoint, out var reserved)
            ? reserved
            : SocketTransportOptions.CreateDefaultBoundListenSocket(endpoint);

    public void Dispose()
    {
        foreach (var socket in _sockets.Values)
        {
            socket.Dispose();
        }
    }
}
