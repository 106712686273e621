using System.Collections.Concurrent;
using System.Net.Sockets;
using Actors.Http;

namespace Actors.Notifications.Tests.Rules;

/// <summary>A fake network with scripted DNS that routes every connection to the loopback address.</summary>
internal sealed class FakePushNetwork : INetwork
{
    private readonly SocketNetwork _realNetwork = new();

    /// <summary>Returns a host's addresses. Called for every lookup.</summary>
    public Func<string, IPAddress[]> Resolve { get; set; } = static _ => [IPAddress.Loopback];

    /// <summary>The addresses that refuse connections.</summary>
    public HashSet<IPAddress> RefusingAddresses { get; } = [];

    /// <summary>The host names that were resolved.</summary>
    public List<string> ResolvedHosts { get; } = [];

    /// <summary>The endpoints of all connection attempts.</summary>
    public ConcurrentQueue<IPEndPoint> ConnectionAttempts { get; } = [];

    public Task<IPAddress[]> ResolveAsync(string host, CancellationToken cancellationToken)
    {
        ResolvedHosts.Add(host);
        return Task.FromResult(Resolve(host));
    }

    public async ValueTask<Stream> ConnectAsync(IPEndPoint endPoint, CancellationToken cancellationToken)
    {
        ConnectionAttempts.Enqueue(endPoint);
        return RefusingAddresses.Contains(endPoint.Address)
            ? throw new SocketException((int)SocketError.ConnectionRefused)
            : await _realNetwork.ConnectAsync(new IPEndPoint(IPAddress.Loopback, endPoint.Port), cancellationToken);
    }
}
