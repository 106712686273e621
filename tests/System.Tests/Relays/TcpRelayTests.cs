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

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public void Dispose()
    {
        _relay.Dispose();
        _server.Dispose();
    }

    [Fact]
    public async Task Relay_WithoutAFault_ForwardsDataAndShutdownBothWays()
    {
        var (client, server) = await ConnectAsync();

        await client.SendAsync(new byte[] { 1 }, Cancellation);
        Assert.Equal(1, await ReceiveByteAsync(server));
        await server.SendAsync(new byte[] { 2 }, Cancellation);
        Assert.Equal(2, await ReceiveByteAsync(client));
        client.Shutdown(SocketShutdown.Send);
        Assert.Equal(-1, await ReceiveByteAsync(server));
        server.Dispose();
        Assert.Equal(-1, await ReceiveByteAsync(client));
    }

    [Fact]
    public async Task PauseTraffic_ThenRestored_DelaysDataAndLosesNothing()
    {
        var (client, server) = await ConnectAsync();

        _relay.PauseTraffic();
        await client.SendAsync(new byte[] { 1 }, Cancellation);
        var received = ReceiveByteAsync(server);
        var late = new Socket(SocketType.Stream, ProtocolType.Tcp);
        await late.ConnectAsync(_relay.Endpoint, Cancellation);
        await AllowTimeToForwardAsync();
        Assert.False(_server.Pending());
        Assert.False(received.IsCompleted);

        _relay.RestoreTraffic();
        Assert.Equal(1, await received);
        await _server.AcceptSocketAsync(Cancellation);
    }

    [Fact]
    public async Task PauseTraffic_ForAnotherProcess_StillForwardsForThisProcess()
    {
        _relay.PauseTraffic(1);
        var (client, server) = await ConnectAsync();
        await client.SendAsync(new byte[] { 1 }, Cancellation);
        Assert.Equal(1, await ReceiveByteAsync(server));
    }

    [Fact]
    public async Task PauseTraffic_ForThisProcess_ForwardsNothing()
    {
        var (client, server) = await ConnectAsync();
        _relay.PauseTraffic(Environment.ProcessId);
        await client.SendAsync(new byte[] { 1 }, Cancellation);
        var received = ReceiveByteAsync(server);
        await AllowTimeToForwardAsync();
        Assert.False(received.IsCompleted);
        _relay.RestoreTraffic();
        Assert.Equal(1, await received);
    }

    [Fact]
    public async Task RefuseConnections_ResetsOpenAndNewConnections()
    {
        var (client, server) = await ConnectAsync();

        _relay.RefuseConnections();

        Assert.Equal(-1, await ReceiveByteAsync(client));
        Assert.Equal(-1, await ReceiveByteAsync(server));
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
        await client.ConnectAsync(relay.Endpoint, Cancellation);
        using var server = await listener.AcceptSocketAsync(Cancellation);
        for (var i = 0; i < 20; i++)
        {
            await client.SendAsync(new byte[] { 1 }, Cancellation);
            Assert.Equal(1, await ReceiveByteAsync(server));
        }
    }

    private async Task<int> ConnectAndReceiveAsync()
    {
        using var late = new Socket(SocketType.Stream, ProtocolType.Tcp);
        try
        {
            await late.ConnectAsync(_relay.Endpoint, Cancellation);
            return await ReceiveByteAsync(late);
        }
        catch (SocketException)
        {
            return -1;
        }
    }

    private async Task<(Socket Client, Socket Server)> ConnectAsync()
    {
        var client = new Socket(SocketType.Stream, ProtocolType.Tcp);
        await client.ConnectAsync(_relay.Endpoint, Cancellation);
        return (client, await _server.AcceptSocketAsync(Cancellation));
    }

    // Returns -1 when the connection was closed or reset.
    private static async Task<int> ReceiveByteAsync(Socket socket)
    {
        var buffer = new byte[1];
        try
        {
            return await socket.ReceiveAsync(buffer, Cancellation) == 0 ? -1 : buffer[0];
        }
        catch (SocketException)
        {
            return -1;
        }
    }
}
