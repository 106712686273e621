using System.Net.Sockets;

namespace Actors.SystemKit;

/// <summary>
/// A TCP proxy that simulates network faults by pausing or resetting the connections that pass through it.
/// </summary>
public sealed class TcpRelay : IDisposable
{
    private const int Backlog = 128;

    private readonly Lock _lock = new();
    private readonly Socket _listener = new(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
    private readonly List<RelayConnection> _connections = [];
    private Fault _fault = Fault.None;
    private int[] _affectedProcessIds = [];
    private long _bytesOfClosedConnections;

    private TcpRelay(IPEndPoint target, IPEndPoint endpoint)
    {
        Target = target;
        _listener.Bind(endpoint);
        _listener.Listen(Backlog);
        Endpoint = (IPEndPoint)_listener.LocalEndPoint!;
        _ = AcceptAsync();
    }

    /// <summary>The endpoint that clients connect to.</summary>
    public IPEndPoint Endpoint { get; }

    /// <summary>Where new connections are forwarded. A change does not affect those that are open.</summary>
    public IPEndPoint Target { get; set; }

    /// <summary>The number of bytes forwarded so far, in both directions.</summary>
    public long BytesForwarded
    {
        get
        {
            lock (_lock)
            {
                return _bytesOfClosedConnections + _connections.Sum(link => link.BytesForwarded);
            }
        }
    }

    /// <summary>Starts a relay on the loopback address.</summary>
    /// <param name="target">The endpoint to forward to. It does not have to be listening yet.</param>
    /// <param name="port">The port to listen on, or 0 for any free port.</param>
    public static TcpRelay Start(IPEndPoint target, int port = 0) =>
        Start(target, new IPEndPoint(IPAddress.Loopback, port));

    /// <summary>Starts a relay on a given local endpoint.</summary>
    public static TcpRelay Start(IPEndPoint target, IPEndPoint endpoint) => new(target, endpoint);

    /// <summary>Pauses all traffic without closing the connections, as if a cable had been pulled.</summary>
    /// <param name="processes">The IDs of the processes whose connections are affected. Empty means all.</param>
    public void PauseTraffic(params int[] processes) => SetFault(Fault.Paused, processes);

    /// <summary>Resets all open connections and every new one, as a firewall does when it rejects traffic.</summary>
    /// <param name="processes">The IDs of the processes whose connections are affected. Empty means all.</param>
    public void RefuseConnections(params int[] processes) => SetFault(Fault.Refused, processes);

    /// <summary>Ends the fault and forwards the data that was held back.</summary>
    public void RestoreTraffic() => SetFault(Fault.None, []);

    public void Dispose()
    {
        _listener.Dispose();
        lock (_lock)
        {
            _connections.ForEach(link => link.Dispose());
        }
    }

    private void SetFault(Fault fault, int[] processes)
    {
        if (processes.Length > 0)
        {
            // Limiting a fault to some processes needs /proc, to find the process that owns each connection.
            Prerequisites.RequireLinux();
        }

        lock (_lock)
        {
            _fault = fault;
            _affectedProcessIds = processes;
            foreach (var link in _connections.ToArray())
            {
                ApplyFault(link);
            }
        }
    }

    private async Task AcceptAsync()
    {
        while (true)
        {
            try
            {
                _ = RunAsync(await _listener.AcceptAsync());
            }
            catch (Exception exception)
                when (exception
                        is ObjectDisposedException
                            or SocketException { SocketErrorCode: SocketError.OperationAborted }
                )
            {
                return;
            }
            catch (SocketException)
            {
                // The client has already disconnected.
            }
        }
    }

    private async Task RunAsync(Socket client)
    {
        RelayConnection link;
        lock (_lock)
        {
            try
            {
                link = new RelayConnection(client);
            }
            catch (SocketException)
            {
                client.Dispose();
                return;
            }

            _connections.Add(link);
            ApplyFault(link);
        }

        await link.RunAsync(Target);
        lock (_lock)
        {
            _connections.Remove(link);
            _bytesOfClosedConnections += link.BytesForwarded;
        }
    }

    private void ApplyFault(RelayConnection link)
    {
        if (_fault is Fault.None || !IsAffected(link))
        {
            link.Resume();
        }
        else if (_fault is Fault.Paused)
        {
            link.Pause();
        }
        else
        {
            link.Dispose();
        }
    }

    private bool IsAffected(RelayConnection link) =>
        _affectedProcessIds.Length == 0
        || Array.Exists(_affectedProcessIds, process => SocketOwner.IsOwnedBy(process, link.ClientPort, Endpoint.Port));

    private enum Fault
    {
        None,
        Paused,
        Refused,
    }
}
