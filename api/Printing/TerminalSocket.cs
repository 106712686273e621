using System.Buffers;
using System.Net.WebSockets;

namespace Actors.Api.Printing;

/// <summary>
/// A terminal session over print-api's WebSocket, with one JSON message per frame (protocols/print.md).
/// </summary>
internal sealed class TerminalSocket : TerminalSession, IDisposable
{
    private static readonly TimeSpan s_sendTimeout = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan s_closeTimeout = TimeSpan.FromSeconds(2);

    private readonly WebSocket _socket;
    private readonly LastSeenStream _stream;
    private readonly string _prefix;
    private readonly CancellationTokenSource _end = new();
    private readonly TimeProvider _time;
    private QrToken? _shown;

    public TerminalSocket(
        string terminal,
        ITerminalGrain grain,
        LastSeenStream stream,
        string prefix,
        TimeProvider time
    )
        : base(terminal, grain, TerminalAbilities.None)
    {
        _stream = stream;
        _prefix = prefix;
        _time = time;
        // Disable the built-in keep-alive. It would close the connection of a terminal that is busy printing.
        _socket = WebSocket.CreateFromStream(
            stream,
            new WebSocketCreationOptions { IsServer = true, KeepAliveInterval = TimeSpan.Zero }
        );
    }

    public override TimeSpan Silence => _stream.Silence;

    public override CancellationToken Ended => _end.Token;

    public override void End()
    {
        try
        {
            _end.Cancel();
        }
        catch (ObjectDisposedException)
        {
            // The connection has already been closed.
        }
    }

    public override Task PingAsync() => _stream.PingAsync(_end.Token);

    public void Dispose()
    {
        _socket.Dispose();
        _stream.Dispose();
        _end.Dispose();
    }

    /// <summary>Sends an error and closes the connection. A print-api terminal then exits without retrying.</summary>
    public async Task RefuseAsync(string error)
    {
        await SendAsync(new { Error = error });
        await CloseAsync();
    }

    /// <summary>Sends a close frame, with a short timeout.</summary>
    public async Task CloseAsync()
    {
        try
        {
            using var limit = new CancellationTokenSource(s_closeTimeout, _time);
            await _socket.CloseOutputAsync(WebSocketCloseStatus.NormalClosure, statusDescription: null, limit.Token);
        }
        catch (Exception exception) when (TerminalConnections.IsDisconnect(exception))
        {
            // The terminal has already disconnected.
        }
    }

    /// <summary>Handles messages until the terminal disconnects or sends a binary or oversized message.</summary>
    public async Task ReceiveAsync(Func<TerminalMessage, Task> handler)
    {
        while (true)
        {
            // Wait with a zero-byte read, so that an idle terminal holds no buffer.
            await _socket.ReceiveAsync(Memory<byte>.Empty, _end.Token);
            if (_socket.State is not WebSocketState.Open)
            {
                return;
            }

            var buffer = ArrayPool<byte>.Shared.Rent(TerminalMessage.MaxBytes);
            try
            {
                var length = 0;
                ValueWebSocketReceiveResult part;
                do
                {
                    part = await _socket.ReceiveAsync(
                        buffer.AsMemory(length, TerminalMessage.MaxBytes - length),
                        _end.Token
                    );
                    length += part.Count;
                } while (
                    part is { MessageType: WebSocketMessageType.Text, EndOfMessage: false }
                    && length < TerminalMessage.MaxBytes
                );
                if (part is not { MessageType: WebSocketMessageType.Text, EndOfMessage: true })
                {
                    return;
                }

                if (TerminalMessage.Parse(buffer.AsSpan(0, length)) is { } message)
                {
                    await handler(message);
                }
            }
            finally
            {
                ArrayPool<byte>.Shared.Return(buffer);
            }
        }
    }

    /// <summary>Sends one frame. Every frame except an error includes the current QR token.</summary>
    protected override async Task SendAsync(QrToken? token, TerminalItem? item, bool withId, Guid? cancelled)
    {
        if (token is null && item is null)
        {
            // This protocol has no cancellation message. The grain rejects the ack of a cancelled job instead.
            return;
        }

        _shown = token ?? _shown!;
        var frame = new Dictionary<string, object>(StringComparer.Ordinal) { ["qr_token"] = _prefix + _shown.Text };
        if (item is not null && withId)
        {
            frame["id"] = item.Id.ToString("N");
        }

        // A command without an id is never acknowledged, so check that the terminal is alive before sending it.
        var isPlainCommand = item is { Command: not null } && !withId;
        if (item is { Command: { } command })
        {
            frame[command is TerminalCommand.Reboot ? "reboot" : "manual_update"] = true;
        }
        else if (item is not null)
        {
            frame["files"] = item.Files.Select(static file => new { Filename = file.StoredName, file.Options });
        }

        if (isPlainCommand)
        {
            await ProbeAsync();
        }

        await SendAsync(frame);
        if (isPlainCommand)
        {
            await Grain.MarkSentAsync(Id, [item!.Id]);
        }
    }

    protected override Task ProbeAsync() => _stream.PingAndWaitAsync(_end.Token);

    private async Task SendAsync(object frame)
    {
        using var timeout = new CancellationTokenSource(s_sendTimeout, _time);
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(timeout.Token, _end.Token);
        await _socket.SendAsync(SnakeJson.Serialize(frame), WebSocketMessageType.Text, endOfMessage: true, limit.Token);
    }
}

/// <summary>
/// A message from a terminal that supports the extended protocol (protocols/print.md): a hello, an acknowledgement or
/// a progress report.
/// </summary>
/// <param name="Id">The id of the job that a progress report is about.</param>
/// <param name="State">The job's state: <c>printing</c>, <c>stopped</c>, <c>done</c> or <c>failed</c>.</param>
/// <param name="Reason">Why the job stopped or failed. Ignored if longer than 100 characters.</param>
internal sealed record TerminalMessage(
    TerminalHello? Hello = null,
    string? Ack = null,
    string? Id = null,
    string? State = null,
    int? Sheet = null,
    int? Of = null,
    string? Reason = null
)
{
    public const int MaxBytes = 4 << 10;

    private const int MaxReasonLength = 100;
    private static readonly JsonSerializerOptions s_options = new(JsonSerializerDefaults.Web) { MaxDepth = 4 };

    public TerminalAbilities? Abilities => Hello is null ? null : new(Hello.Ack, Hello.Progress);

    public Guid? Acknowledged => ParseId(Ack);

    public Guid? Reported => Progress is null ? null : ParseId(Id);

    public PrintProgress? Progress
    {
        get
        {
            if (ParseState(State) is not { } state)
            {
                return null;
            }

            return new PrintProgress(
                state,
                Sheet is >= 0 ? Sheet : null,
                Of is >= 0 ? Of : null,
                Reason is { Length: <= MaxReasonLength } ? Reason : null
            );
        }
    }

    /// <summary>Parses a message, or returns null if it is malformed.</summary>
    public static TerminalMessage? Parse(ReadOnlySpan<byte> text)
    {
        try
        {
            return JsonSerializer.Deserialize<TerminalMessage>(text, s_options);
        }
        catch (Exception error) when (error is JsonException or InvalidOperationException)
        {
            return null;
        }
    }

    private static Guid? ParseId(string? text) => Guid.TryParse(text, out var id) ? id : null;

    private static PrintState? ParseState(string? state) =>
        state switch
        {
            "printing" => PrintState.Printing,
            "stopped" => PrintState.Stopped,
            "done" => PrintState.Done,
            "failed" => PrintState.Failed,
            _ => null,
        };
}

/// <summary>The capabilities that a terminal announces.</summary>
/// <param name="Ack">Whether the terminal acknowledges each job before printing it.</param>
/// <param name="Progress">Whether the terminal reports the progress of its jobs.</param>
internal sealed record TerminalHello(bool Ack = false, bool Progress = false);

/// <summary>
/// A WebSocket transport stream that records when data last arrived and can send pings. <see cref="WebSocket"/> does
/// not expose ping and pong frames, so any data received after a ping counts as the response (RFC 6455, 5.5.2).
/// </summary>
internal sealed class LastSeenStream(Stream inner, TimeProvider time) : ReadStream
{
    // An empty ping frame. Frames from the server side are not masked.
    private static readonly byte[] s_ping = [0x89, 0x00];

    private readonly SemaphoreSlim _writing = new(1);
    private TaskCompletionSource _received = CreateSignal();
    private long _lastSeen = time.GetTimestamp();

    public TimeSpan Silence => time.GetElapsedTime(Volatile.Read(ref _lastSeen));

    public override bool CanWrite => true;

    public async Task PingAsync(CancellationToken cancellationToken)
    {
        await WriteAsync(s_ping, cancellationToken);
        await FlushAsync(cancellationToken);
    }

    /// <summary>
    /// Sends a ping and waits for a response, which shows that earlier data has reached the terminal.
    /// </summary>
    public async Task PingAndWaitAsync(CancellationToken cancellationToken)
    {
        var received = Volatile.Read(ref _received).Task;
        await PingAsync(cancellationToken);
        await received.WaitAsync(cancellationToken);
    }

    public override async ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default)
    {
        var count = await inner.ReadAsync(buffer, cancellationToken);
        if (count > 0)
        {
            Volatile.Write(ref _lastSeen, time.GetTimestamp());
            Interlocked.Exchange(ref _received, CreateSignal()).TrySetResult();
        }

        return count;
    }

    /// <summary>Serializes writes. WebSocket writes each frame in one call, so a ping cannot split a frame.</summary>
    public override async ValueTask WriteAsync(
        ReadOnlyMemory<byte> buffer,
        CancellationToken cancellationToken = default
    )
    {
        await _writing.WaitAsync(cancellationToken);
        try
        {
            await inner.WriteAsync(buffer, cancellationToken);
        }
        finally
        {
            _writing.Release();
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
