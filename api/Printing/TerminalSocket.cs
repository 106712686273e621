using System.Buffers;
using System.Net.WebSockets;

namespace Actors.Api.Printing;

/// <summary>A terminal that comes by print-api's websocket: JSON texts, one message a frame (protocols/print.md).</summary>
internal sealed class TerminalSocket : TerminalLine, IDisposable
{
    private static readonly TimeSpan SendTime = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan GoodbyeTime = TimeSpan.FromSeconds(2);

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
        (_stream, _prefix, _time) = (stream, prefix, time);
        // no pings of the library's own: it ends a connection that is busy printing and reads nothing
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
            // it has ended
        }
    }

    public override Task PingAsync() => _stream.PingAsync(_end.Token);

    public void Dispose()
    {
        _socket.Dispose();
        _stream.Dispose();
        _end.Dispose();
    }

    /// <summary>Refuses the connection: print-api's terminal ends itself for good when it reads this.</summary>
    public async Task RefuseAsync(string error)
    {
        await SendAsync(new { Error = error });
        await CloseAsync();
    }

    /// <summary>Says good-bye, for a moment at most.</summary>
    public async Task CloseAsync()
    {
        try
        {
            using var limit = new CancellationTokenSource(GoodbyeTime, _time);
            await _socket.CloseOutputAsync(WebSocketCloseStatus.NormalClosure, statusDescription: null, limit.Token);
        }
        catch (Exception gone) when (TerminalConnections.IsEnd(gone))
        {
            // it went first
        }
    }

    /// <summary>Takes what the terminal says until it goes, or says what cannot be read.</summary>
    public async Task ReceiveAsync(Func<TerminalMessage, Task> take)
    {
        while (true)
        {
            // an idle terminal costs no buffer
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
                    await take(message);
                }
            }
            finally
            {
                ArrayPool<byte>.Shared.Return(buffer);
            }
        }
    }

    /// <summary>Every message but a refusal has the code that the terminal shows.</summary>
    protected override async Task SendAsync(QrToken? token, TerminalItem? item, bool withId, Guid? cancelled)
    {
        if (token is null && item is null)
        {
            // a job that was taken back is not to be printed: it will not get it acknowledged
            return;
        }

        _shown = token ?? _shown!;
        var frame = new Dictionary<string, object>(StringComparer.Ordinal) { ["qr_token"] = _prefix + _shown.Text };
        if (item is not null && withId)
        {
            frame["id"] = item.Id.ToString("N");
        }

        // it says nothing to a command without an id: it must be there when it is sent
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
            await AskAsync();
        }

        await SendAsync(frame);
        if (isPlainCommand)
        {
            await Grain.SentAsync(Id, [item!.Id]);
        }
    }

    protected override Task AskAsync() => _stream.AnswersAsync(_end.Token);

    private async Task SendAsync(object frame)
    {
        using var late = new CancellationTokenSource(SendTime, _time);
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(late.Token, _end.Token);
        await _socket.SendAsync(SnakeJson.Bytes(frame), WebSocketMessageType.Text, endOfMessage: true, limit.Token);
    }
}

/// <summary>What a terminal that can do more than print-api's says (protocols/print.md): one of a hello, an ack and a report.</summary>
/// <param name="Id">The job of which it tells.</param>
/// <param name="State">What that does: <c>printing</c>, <c>stopped</c>, <c>done</c> or <c>failed</c>.</param>
/// <param name="Reason">Why it stands or failed; not kept when it is longer than 100 characters.</param>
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

    private const int MaxReason = 100;
    private static readonly JsonSerializerOptions s_options = new(JsonSerializerDefaults.Web) { MaxDepth = 4 };

    public TerminalAbilities? Abilities => Hello is null ? null : new(Hello.Ack, Hello.Progress);

    public Guid? Acknowledged => IdOf(Ack);

    public Guid? Reported => Progress is null ? null : IdOf(Id);

    public PrintProgress? Progress =>
        StateOf(State) is { } state
            ? new PrintProgress(
                state,
                Sheet is >= 0 ? Sheet : null,
                Of is >= 0 ? Of : null,
                Reason is { Length: <= MaxReason } ? Reason : null
            )
            : null;

    /// <summary>Null for what is no message.</summary>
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

    private static Guid? IdOf(string? text) => Guid.TryParse(text, out var id) ? id : null;

    private static PrintState? StateOf(string? state) =>
        state switch
        {
            "printing" => PrintState.Printing,
            "stopped" => PrintState.Stopped,
            "done" => PrintState.Done,
            "failed" => PrintState.Failed,
            _ => null,
        };
}

/// <summary>What a terminal's program can do.</summary>
/// <param name="Ack">It says that it has a job before it prints it.</param>
/// <param name="Progress">It says how a print goes on.</param>
internal sealed record TerminalHello(bool Ack = false, bool Progress = false);

/// <summary>
/// A websocket's transport that tells when the other end was heard, and can ask it. The library answers and swallows
/// pings by itself; whether a terminal lives is known from the bytes that come after one was sent (RFC 6455, 5.5.2).
/// </summary>
internal sealed class LastSeenStream(Stream inner, TimeProvider time) : ReadStream
{
    // an unmasked ping without content, as servers send it
    private static readonly byte[] s_ping = [0x89, 0x00];

    private readonly SemaphoreSlim _writing = new(1);
    private TaskCompletionSource _received = New();
    private long _lastSeen = time.GetTimestamp();

    public TimeSpan Silence => time.GetElapsedTime(Volatile.Read(ref _lastSeen));

    public override bool CanWrite => true;

    public async Task PingAsync(CancellationToken cancellationToken)
    {
        await WriteAsync(s_ping, cancellationToken);
        await FlushAsync(cancellationToken);
    }

    /// <summary>Asks, and ends when the other end has answered. What was sent before has reached it then.</summary>
    public async Task AnswersAsync(CancellationToken cancellationToken)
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
            Interlocked.Exchange(ref _received, New()).TrySetResult();
        }

        return count;
    }

    /// <summary>One frame at a time: the library writes each at once.</summary>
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

    private static TaskCompletionSource New() => new(TaskCreationOptions.RunContinuationsAsynchronously);
}
