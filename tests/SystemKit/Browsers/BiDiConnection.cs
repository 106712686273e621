using System.Net.WebSockets;

namespace Actors.SystemKit;

/// <summary>A WebDriver BiDi connection: JSON over a WebSocket, with responses matched to commands by ID.</summary>
internal sealed class BiDiConnection : IAsyncDisposable
{
    private const int BufferBytes = 64 << 10;
    private readonly ClientWebSocket _socket = new();
    private readonly ConcurrentDictionary<int, TaskCompletionSource<JsonNode>> _asked = new();
    private readonly SemaphoreSlim _turn = new(1, 1);
    private Task _listening = Task.CompletedTask;
    private int _number;

    private BiDiConnection() { }

    public static async Task<BiDiConnection> OpenAsync(Uri address, CancellationToken cancellationToken)
    {
        var connection = new BiDiConnection();
        await connection._socket.ConnectAsync(address, cancellationToken);
        connection._listening = connection.ListenAsync();
        return connection;
    }

    /// <summary>Sends a command and returns its result.</summary>
    /// <exception cref="InvalidOperationException">The browser returned an error or disconnected.</exception>
    public async Task<JsonNode> AskAsync(string method, JsonObject parameters)
    {
        var number = Interlocked.Increment(ref _number);
        var answer = new TaskCompletionSource<JsonNode>(TaskCreationOptions.RunContinuationsAsynchronously);
        _asked[number] = answer;
        var text = JsonSerializer.SerializeToUtf8Bytes(
            new JsonObject
            {
                ["id"] = number,
                ["method"] = method,
                ["params"] = parameters,
            }
        );
        await _turn.WaitAsync();
        try
        {
            await _socket.SendAsync(text, WebSocketMessageType.Text, endOfMessage: true, CancellationToken.None);
        }
        finally
        {
            _turn.Release();
        }

        return await answer.Task;
    }

    public async ValueTask DisposeAsync()
    {
        _socket.Abort();
        await _listening;
        _socket.Dispose();
        _turn.Dispose();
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
                    Take(JsonNode.Parse(message.GetBuffer().AsSpan(0, (int)message.Length))!);
                    message.SetLength(0);
                }
            }
        }
        catch (Exception gone)
            when (gone is WebSocketException or OperationCanceledException or ObjectDisposedException)
        {
            // The browser was closed.
        }

        foreach (var waiting in _asked.Values)
        {
            waiting.TrySetException(new InvalidOperationException("The browser has disconnected."));
        }
    }

    private void Take(JsonNode message)
    {
        if ((int?)message["id"] is not { } number || !_asked.TryRemove(number, out var asked))
        {
            return;
        }

        if ((string?)message["type"] == "error")
        {
            asked.SetException(new InvalidOperationException($"{message["error"]}: {message["message"]}"));
        }
        else
        {
            asked.SetResult(message["result"]!);
        }
    }
}
