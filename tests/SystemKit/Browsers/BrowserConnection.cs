using System.Collections.Concurrent;
using System.Net.WebSockets;

namespace Actors.SystemKit;

/// <summary>
/// A remote control connection to a browser: JSON over a WebSocket, with responses matched to commands by ID.
/// </summary>
internal sealed class BrowserConnection : IAsyncDisposable
{
    private const int BufferBytes = 64 << 10;
    private readonly ClientWebSocket _socket = new();
    private readonly ConcurrentDictionary<int, TaskCompletionSource<JsonNode>> _pendingCommands = new();
    private readonly SemaphoreSlim _sendLock = new(1, 1);
    private readonly WebKitTarget? _target;
    private Task _receiveLoop = Task.CompletedTask;
    private int _lastCommandId;

    private BrowserConnection(WebKitTarget? target) => _target = target;

    /// <param name="target">The page to address with WebKit's inspector protocol, or null for WebDriver BiDi.</param>
    public static async Task<BrowserConnection> OpenAsync(
        Uri address,
        WebKitTarget? target,
        CancellationToken cancellationToken
    )
    {
        var connection = new BrowserConnection(target);
        await connection._socket.ConnectAsync(address, cancellationToken);
        connection._receiveLoop = connection.ListenAsync();
        return connection;
    }

    /// <summary>Sends a command and returns its result.</summary>
    /// <exception cref="InvalidOperationException">The browser returned an error or disconnected.</exception>
    public async Task<JsonNode> SendCommandAsync(string method, JsonObject parameters)
    {
        var commandId = Interlocked.Increment(ref _lastCommandId);
        var response = new TaskCompletionSource<JsonNode>(TaskCreationOptions.RunContinuationsAsynchronously);
        _pendingCommands[commandId] = response;
        var command = new JsonObject
        {
            ["id"] = commandId,
            ["method"] = method,
            ["params"] = parameters,
        };
        var text = JsonSerializer.SerializeToUtf8Bytes(_target?.Wrap(command) ?? command);
        await _sendLock.WaitAsync();
        try
        {
            await _socket.SendAsync(text, WebSocketMessageType.Text, endOfMessage: true, CancellationToken.None);
        }
        finally
        {
            _sendLock.Release();
        }

        return await response.Task;
    }

    public async ValueTask DisposeAsync()
    {
        _socket.Abort();
        await _receiveLoop;
        _socket.Dispose();
        _sendLock.Dispose();
    }

    private async Task ListenAsync()
    {
        var buffer = new byte[BufferBytes];
        using var message = new MemoryStream();
        try
        {
            while (
                await _socket.ReceiveAsync(buffer.AsMemory(), CancellationToken.None)
                    is { MessageType: not WebSocketMessageType.Close } received
            )
            {
                await message.WriteAsync(buffer.AsMemory(0, received.Count));
                if (received.EndOfMessage)
                {
                    HandleMessage(JsonNode.Parse(message.GetBuffer().AsSpan(0, (int)message.Length))!);
                    message.SetLength(0);
                }
            }
        }
        catch (Exception exception)
            when (exception is WebSocketException or OperationCanceledException or ObjectDisposedException)
        {
            // The browser was closed.
        }

        foreach (var waiting in _pendingCommands.Values)
        {
            waiting.TrySetException(new InvalidOperationException("The browser has disconnected."));
        }
    }

    private void HandleMessage(JsonNode received)
    {
        var message = _target is null ? received : _target.Unwrap(received);
        if (message is null)
        {
            return;
        }

        if ((int?)message["id"] is not { } commandId || !_pendingCommands.TryRemove(commandId, out var pending))
        {
            return;
        }

        if (message["error"] is not null)
        {
            pending.SetException(new InvalidOperationException($"{message["error"]}: {message["message"]}"));
        }
        else
        {
            pending.SetResult(message["result"]!);
        }
    }
}
