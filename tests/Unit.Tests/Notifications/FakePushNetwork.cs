using System.Collections.Concurrent;
using System.Net.Sockets;

namespace Actors.Unit.Tests.Notifications;

/// <summary>A fake network with scripted DNS that routes every connection to the loopback address.</summary>
internal sealed class FakePushNetwork : IPushNetwork
{
    private readonly PushNetwork _real = new();

    /// <summary>Returns a host's addresses. Called for every lookup.</summary>
    public Func<string, IPAddress[]> Resolve { get; set; } = static _ => [IPAddress.Loopback];

    /// <summary>The addresses that refuse connections.</summary>
    public HashSet<IPAddress> Dead { get; } = [];

    /// <summary>Whether connection attempts hang until they are canceled.</summary>
    public bool IsSilent { get; set; }

    /// <summary>The host names that were resolved.</summary>
    public List<string> Asked { get; } = [];

    /// <summary>The endpoints of all connection attempts.</summary>
    public ConcurrentQueue<IPEndPoint> Dialed { get; } = [];

    public Task<IPAddress[]> ResolveAsync(string host, CancellationToken cancellationToken)
    {
        Asked.Add(host);
        return Task.FromResult(Resolve(host));
    }

    public async ValueTask<Stream> ConnectAsync(IPEndPoint end, CancellationToken cancellationToken)
    {
        Dialed.Enqueue(end);
        if (IsSilent)
        {
            await Task.Delay(Timeout.InfiniteTimeSpan, TimeProvider.System, cancellationToken);
        }

        return Dead.Contains(end.Address)
            ? throw new SocketException((int)SocketError.ConnectionRefused)
            : await _real.ConnectAsync(new IPEndPoint(IPAddress.Loopback, end.Port), cancellationToken);
    }
}
