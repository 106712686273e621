using System.Net.Sockets;

namespace Actors.SystemKit;

/// <summary>
/// One connection through a <see cref="TcpRelay"/>. Forwarding can be paused to simulate a network outage.
/// </summary>
internal sealed class RelayConnection(Socket client) : IDisposable
{
    private const int BufferBytes = 64 << 10;
    private readonly Socket _server = new(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp)
    {
        NoDelay = true,
    };
    private volatile TaskCompletionSource? _resumeSignal;
    private long _bytesForwarded;

    /// <summary>The client's local port.</summary>
    public int ClientPort { get; } = ((IPEndPoint)client.RemoteEndPoint!).Port;

    /// <summary>The number of bytes forwarded, in both directions.</summary>
    public long BytesForwarded => Volatile.Read(ref _bytesForwarded);

    /// <summary>Stops forwarding until <see cref="Resume"/> is called.</summary>
    public void Pause() =>
        Interlocked.CompareExchange(
            ref _resumeSignal,
            new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously),
            null
        );

    public void Resume() => Interlocked.Exchange(ref _resumeSignal, null)?.TrySetResult();

    /// <summary>Resets the connection at both ends.</summary>
    public void Dispose()
    {
        client.Close(0);
        _server.Close(0);
        Resume();
    }

    /// <summary>Forwards data until both ends have closed.</summary>
    public async Task RunAsync(IPEndPoint target)
    {
        try
        {
            client.NoDelay = true;
            await WaitWhilePausedAsync();
            await _server.ConnectAsync(target);
            await Task.WhenAll(ForwardAsync(client, _server), ForwardAsync(_server, client));
        }
        catch (Exception exception) when (exception is SocketException or ObjectDisposedException)
        {
            // One end of the connection failed. The finally block resets the other end.
        }
        finally
        {
            Dispose();
        }
    }

    private async Task ForwardAsync(Socket from, Socket to)
    {
        try
        {
            var buffer = new byte[BufferBytes];
            while (true)
            {
                var count = await from.ReceiveAsync(buffer);
                await WaitWhilePausedAsync();
                if (count == 0)
                {
                    to.Shutdown(SocketShutdown.Send);
                    return;
                }

                Interlocked.Add(ref _bytesForwarded, count);
                for (var sent = 0; sent < count; )
                {
                    sent += await to.SendAsync(buffer.AsMemory(sent, count - sent));
                }
            }
        }
        catch (SocketException)
        {
            await WaitWhilePausedAsync();
            Dispose();
        }
    }

    private async Task WaitWhilePausedAsync()
    {
        while (_resumeSignal is { } held)
        {
            await held.Task;
        }
    }
}
