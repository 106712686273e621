using System.Net.WebSockets;

namespace Actors.Api.Printing;

/// <summary>
/// The transport stream under a terminal's WebSocket. It can send pings, and records when data last arrived.
/// </summary>
/// <remarks>
/// <see cref="WebSocket"/> does not expose ping and pong frames (RFC 6455, 5.5.2), so any data received after a ping
/// counts as the response.
/// </remarks>
internal sealed class PingableStream(Stream inner, TimeProvider time) : AsyncReadStream
{
    // An empty ping frame. Frames from the server side are not masked.
    private static readonly byte[] s_pingFrame = [0x89, 0x00];

    private readonly SemaphoreSlim _writeLock = new(1);
    private TaskCompletionSource _dataReceived = CreateSignal();
    private long _lastReceivedTimestamp = time.GetTimestamp();

    public TimeSpan IdleTime => time.GetElapsedTime(Volatile.Read(ref _lastReceivedTimestamp));

    public override bool CanWrite => true;

    public async Task PingAsync(CancellationToken cancellationToken)
    {
        await WriteAsync(s_pingFrame, cancellationToken);
        await FlushAsync(cancellationToken);
    }

    /// <summary>Sends a ping and waits until any data arrives from the terminal.</summary>
    public async Task PingAndWaitAsync(CancellationToken cancellationToken)
    {
        var received = Volatile.Read(ref _dataReceived).Task;
        await PingAsync(cancellationToken);
        await received.WaitAsync(cancellationToken);
    }

    public override async ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default)
    {
        var count = await inner.ReadAsync(buffer, cancellationToken);
        if (count > 0)
        {
            Volatile.Write(ref _lastReceivedTimestamp, time.GetTimestamp());
            Interlocked.Exchange(ref _dataReceived, CreateSignal()).TrySetResult();
        }

        return count;
    }

    /// <summary>
    /// Writes data under a lock that is shared with pings. This keeps a ping from landing in the middle of a frame,
    /// because <see cref="WebSocket"/> writes each frame in one call.
    /// </summary>
    public override async ValueTask WriteAsync(
        ReadOnlyMemory<byte> buffer,
        CancellationToken cancellationToken = default
    )
    {
        await _writeLock.WaitAsync(cancellationToken);
        try
        {
            await inner.WriteAsync(buffer, cancellationToken);
        }
        finally
        {
            _writeLock.Release();
        }
    }

    public override Task FlushAsync(CancellationToken cancellationToken) => inner.FlushAsync(cancellationToken);

    protected override void Dispose(bool disposing)
    {
        if (disposing)
        {
            inner.Dispose();
        }

        base.Dispose(disposing);
    }

    private static TaskCompletionSource CreateSignal() => new(TaskCreationOptions.RunContinuationsAsynchronously);
}
