using System.Net.WebSockets;

namespace Actors.TestKit;

/// <summary>
/// Simulates a print-api terminal (the Windows program print-winapp). It sends its token in the Authorization header
/// without a scheme. It reads one WebSocket message at a time into a 128 KiB buffer, and downloads files sequentially
/// between reads.
/// </summary>
public sealed class WindowsTerminal : IAsyncDisposable
{
    /// <summary>How long to wait for a message. Only a failing test waits this long.</summary>
    private static readonly TimeSpan s_timeout = TimeSpan.FromMinutes(4);

    private readonly byte[] _buffer = new byte[128 * 1024];
    private readonly ClientWebSocket _socket = new();
    private readonly HttpClient _http;

    private WindowsTerminal(HttpClient http) => _http = http;

    /// <summary>Whether the API closed the WebSocket with a normal closure.</summary>
    public bool IsClosedNormally => _socket.CloseStatus is WebSocketCloseStatus.NormalClosure;

    /// <summary>Connects, as print-winapp does at startup and five seconds after every failure.</summary>
    /// <param name="handler">For HTTPS, a handler that trusts the API's certificate.</param>
    public static async Task<WindowsTerminal> ConnectAsync(
        Uri server,
        string? token,
        CancellationToken cancellationToken,
        HttpMessageHandler? handler = null
    )
    {
        var http = new HttpClient(handler ?? new SocketsHttpHandler()) { BaseAddress = server };
        var terminal = new WindowsTerminal(http);
        terminal._socket.Options.KeepAliveInterval = TimeSpan.Zero;
        if (token is not null)
        {
            http.DefaultRequestHeaders.TryAddWithoutValidation("Authorization", token);
            terminal._socket.Options.SetRequestHeader("Authorization", token);
        }

        var socket = new UriBuilder(server)
        {
            Scheme = server.Scheme is "https" ? "wss" : "ws",
            Path = "/print/qr",
        }.Uri;
        await terminal._socket.ConnectAsync(socket, handler is null ? null : http, cancellationToken);
        return terminal;
    }

    /// <summary>Returns the next message, or null if the connection has closed.</summary>
    public async Task<JsonNode?> ReadAsync(CancellationToken cancellationToken)
    {
        var result = await _socket
            .ReceiveAsync(new ArraySegment<byte>(_buffer), cancellationToken)
            .WaitAsync(s_timeout, cancellationToken);
        if (result.MessageType is WebSocketMessageType.Close)
        {
            return null;
        }

        // print-winapp assumes that a single read returns a whole message.
        return result.EndOfMessage
            ? JsonNode.Parse(Encoding.UTF8.GetString(_buffer, 0, result.Count))
            : throw new InvalidDataException("The message was fragmented, which print-winapp does not support.");
    }

    /// <summary>Reads messages until one has the given JSON property, and returns that message.</summary>
    public async Task<JsonNode> ReadUntilMessageWithAsync(string member, CancellationToken cancellationToken)
    {
        while (true)
        {
            var message = await ReadAsync(cancellationToken)
                ?? throw new InvalidOperationException("The connection ended.");
            if (message[member] is not null)
            {
                return message;
            }
        }
    }

    /// <summary>Sends a WebSocket message. The real print-api terminal never sends any.</summary>
    public Task SendAsync(string text, CancellationToken cancellationToken) =>
        _socket.SendAsync(
            Encoding.UTF8.GetBytes(text),
            WebSocketMessageType.Text,
            endOfMessage: true,
            cancellationToken
        );

    /// <summary>Downloads the files that a message lists, in order.</summary>
    public async Task<IReadOnlyList<byte[]>> DownloadFilesAsync(JsonNode message, CancellationToken cancellationToken)
    {
        var contents = new List<byte[]>();
        foreach (var file in message["files"]!.AsArray())
        {
            contents.Add(
                await _http.GetByteArrayAsync(
                    new Uri($"/print/static/{(string)file!["filename"]!}", UriKind.Relative),
                    cancellationToken
                )
            );
        }

        return contents;
    }

    /// <summary>Looks up a PIN and downloads its file, as when a user types it at the terminal.</summary>
    /// <returns>The response to the lookup.</returns>
    public async Task<HttpResponseMessage> SubmitPinAsync(string pin, CancellationToken cancellationToken)
    {
        var lookup = await _http.GetAsync(new Uri($"/print/file/{pin}", UriKind.Relative), cancellationToken);
        if (lookup.IsSuccessStatusCode)
        {
            var file = JsonNode.Parse(await lookup.Content.ReadAsStringAsync(cancellationToken));
            await DownloadFilesAsync(new JsonObject { ["files"] = new JsonArray(file) }, cancellationToken);
        }

        return lookup;
    }

    /// <summary>Drops the connection without a close handshake, as in a power failure.</summary>
    public void Abort() => _socket.Abort();

    public ValueTask DisposeAsync()
    {
        _socket.Abort();
        _socket.Dispose();
        _http.Dispose();
        return ValueTask.CompletedTask;
    }
}
