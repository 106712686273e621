using System.Net.Sockets;

namespace Actors.SystemTests.Relays;

/// <summary>Tests that <see cref="TcpRelay"/> forwards all data, except while it simulates a fault.</summary>
public sealed class TcpRelayTests : IDisposable
{
    private readonly TcpListener _server = new(IPAddress.Loopback, 0);
    private readonly TcpRelay _relay;

    public TcpRelayTests()
    {
        _server.Start();
        _relay = TcpRelay.Start((IPEndPoint)_server.LocalEndpoint);
    }

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    public void Dispose()
    {
        _relay.Dispose();
        _server.Dispose();
    }

    [Fact]
    public async Task Relay_WithoutAFault_ForwardsDataAndShutdownBothWays()
    {
        var (client, server) = await ConnectAsync();

        await client.SendAsync(new byte[] { 1 }, Cancel);
        Assert.Equal(1, await ReceiveAsync(server));
        await server.SendAsync(new byte[] { 2 }, Cancel);
        Assert.Equal(2, await ReceiveAsync(client));
        client.Shutdown(SocketShutdown.Send);
        Assert.Equal(-1, await ReceiveAsync(server));
        server.Dispose();
        Assert.Equal(-1, await ReceiveAsync(client));
    }

    [Fact]
    public async Task Cut_ThenHealed_DelaysDataAndLosesNothing()
    {
        var (client, server) = await ConnectAsync();

        _relay.Cut();
        await client.SendAsync(new byte[] { 1 }, Cancel);
        var received = ReceiveAsync(server);
        var late = new Socket(SocketType.Stream, ProtocolType.Tcp);
        await late.ConnectAsync(_relay.Endpoint, Cancel);
        await AllowTimeToForwardAsync();
        Assert.False(_server.Pending());
        Assert.False(received.IsCompleted);

        _relay.Heal();
        Assert.Equal(1, await received);
        await _server.AcceptSocketAsync(Cancel);
    }

    [Fact]
    public async Task Cut_ForAnotherProcess_StillForwardsForThisProcess()
    {
        _relay.Cut(1);
        var (client, server) = await ConnectAsync();
        await client.SendAsync(new byte[] { 1 }, Cancel);
        Assert.Equal(1, await ReceiveAsync(server));
    }

    [Fact]
    public async Task Cut_ForThisProcess_ForwardsNothing()
    {
        var (client, server) = await ConnectAsync();
        _relay.Cut(Environment.ProcessId);
        await client.SendAsync(new byte[] { 1 }, Cancel);
        var received = ReceiveAsync(server);
        await AllowTimeToForwardAsync();
        Assert.False(received.IsCompleted);
        _relay.Heal();
        Assert.Equal(1, await received);
    }

    [Fact]
    public async Task Refuse_WithAnOpenConnection_ResetsItAndNewConnections()
    {
        var (client, server) = await ConnectAsync();

        _relay.Refuse();

        Assert.Equal(-1, await ReceiveAsync(client));
        Assert.Equal(-1, await ReceiveAsync(server));
        Assert.Equal(-1, await ConnectAndReceiveAsync());
    }

    /// <summary>
    /// Gives the relay under test enough time to forward a byte, so that a test can then assert that none arrived.
    /// Instead of sleeping, this method sends 20 bytes one at a time through a second relay.
    /// </summary>
    private static async Task AllowTimeToForwardAsync()
    {
        using var listener = new TcpListener(IPAddress.Loopback, 0);
        listener.Start();
        using var relay = TcpRelay.Start((IPEndPoint)listener.LocalEndpoint);
        using var client = new Socket(SocketType.Stream, ProtocolType.Tcp) { NoDelay = true };
        await client.ConnectAsync(relay.Endpoint, Cancel);
        using var server = await listener.AcceptSocketAsync(Cancel);
        for (var i = 0; i < 20; i++)
        {
            await client.SendAsync(new byte[] { 1 }, Cancel);
            Assert.Equal(1, await ReceiveAsync(server));
        }
    }

    private async Task<int> ConnectAndReceiveAsync()
    {
        using var late = new Socket(SocketType.Stream, ProtocolType.Tcp);
        try
        {
            await late.ConnectAsync(_relay.Endpoint, Cancel);
            return await ReceiveAsync(late);
        }
        catch (SocketException)
        {
            return -1;
        }
    }

    private async Task<(Socket Client, Socket Server)> ConnectAsync()
    {
        var client = new Socket(SocketType.Stream, ProtocolType.Tcp);
        await client.ConnectAsync(_relay.Endpoint, Cancel);
        return (client, await _server.AcceptSocketAsync(Cancel));
    }

    // Returns -1 when the connection was closed or reset.
    private static async Task<int> ReceiveAsync(Socket socket)
    {
        var buffer = new byte[1];
        try
        {
            return await socket.ReceiveAsync(buffer, Cancel) == 0 ? -1 : buffer[0];
        }
        catch (SocketException)
        {
            return -1;
        }
    }
}
