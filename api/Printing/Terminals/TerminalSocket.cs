using System.Buffers;
using System.Net.WebSockets;

namespace Actors.Api.Printing;

/// <summary>
/// A terminal session over the print-api WebSocket protocol, with one JSON message per frame
/// (docs/reference/module-hubs.md).
/// </summary>
internal sealed class TerminalSocket : TerminalSession, IDisposable
{
    private static readonly TimeSpan s_sendTimeout = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan s_closeTimeout = TimeSpan.FromSeconds(2);

    private readonly WebSocket _socket;
    private readonly PingableStream _stream;
    private readonly string _qrTokenPrefix;
    private readonly CancellationTokenSource _closeSource = new();
    private readonly TimeProvider _time;
    private QrToken? _displayedToken;

    public TerminalSocket(
        string terminal,
        ITerminalGrain grain,
        PingableStream stream,
        string prefix,
        TimeProvider time
    )
        : base(terminal, grain, TerminalAbilities.None)
    {
        _stream = stream;
        _qrTokenPrefix = prefix;
        _time = time;
        // Disable the built-in keep-alive. It would close the connection of a terminal that is busy printing.
        _socket = WebSocket.CreateFromStream(
            stream,
            new WebSocketCreationOptions { IsServer = true, KeepAliveInterval = TimeSpan.Zero }
        );
    }

    public override TimeSpan IdleTime => _stream.IdleTime;

    public override CancellationToken ConnectionClosed => _closeSource.Token;

    public override void AbortConnection()
    {
        try
        {
            _closeSource.Cancel();
        }
        catch (ObjectDisposedException)
        {
            // The connection has already been closed.
        }
    }

    public override Task PingAsync() => _stream.PingAsync(_closeSource.Token);

    public void Dispose()
    {
        _socket.Dispose();
        _stream.Dispose();
        _closeSource.Dispose();
    }

    /// <summary>
    /// Sends an error message and closes the connection. On such an error, a print-api terminal exits instead of
    /// reconnecting.
    /// </summary>
    public async Task SendErrorAndCloseAsync(string error)
    {
        await SendAsync(new PrintApiFrame { Error = error });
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
    public async Task RunReceiveLoopAsync(Func<TerminalMessage, Task> handler)
    {
        while (true)
        {
            // Wait with a zero-byte read, so that an idle terminal holds no buffer.
            await _socket.ReceiveAsync(Memory<byte>.Empty, _closeSource.Token);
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
                        _closeSource.Token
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
    protected override async Task SendAsync(QrToken? token, TerminalQueueItem? item, bool withId, Guid? cancelled)
    {
        if (token is null && item is null)
        {
            // The only remaining message is a cancellation, which the WebSocket protocol cannot express. Instead, the
            // grain rejects the job when the terminal acknowledges it.
            return;
        }

        _displayedToken = token ?? _displayedToken!;
        var frame = new PrintApiFrame
        {
            QrToken = _qrTokenPrefix + _displayedToken.Text,
            Id = withId ? item?.Id.ToString("N") : null,
            Reboot = item?.Command is TerminalCommand.Reboot,
            ManualUpdate = item?.Command is TerminalCommand.Update,
            Files = item is { Command: null }
                ? [.. item.Files.Select(static file => new PrintApiFrameFile(file.StoredName, file.Options))]
                : null,
        };

        // A print-api terminal does not acknowledge commands, so a command sent on a dead connection would be lost.
        // Ping the terminal first.
        var isPrintApiCommand = item is { Command: not null } && !withId;
        if (isPrintApiCommand)
        {
            await PingAndWaitAsync();
        }

        await SendAsync(frame);
        if (isPrintApiCommand)
        {
            await Grain.MarkSentInPrintApiFormatAsync(Id, [item!.Id]);
        }
    }

    protected override Task PingAndWaitAsync() => _stream.PingAndWaitAsync(_closeSource.Token);

    private async Task SendAsync(PrintApiFrame frame)
    {
        using var timeout = new CancellationTokenSource(s_sendTimeout, _time);
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(timeout.Token, _closeSource.Token);
        await _socket.SendAsync(SnakeJson.Serialize(frame), WebSocketMessageType.Text, endOfMessage: true, limit.Token);
    }
}
