using System.Net.WebSockets;

namespace Actors.Bench.Printing;

/// <summary>
/// A minimal terminal for the print-api protocol. It keeps its latest QR token, records when a job arrives and
/// downloads the job's files. It acknowledges jobs, because a terminal that does not gets only one in 30 seconds.
/// </summary>
internal sealed class BenchTerminal(Uri server, string token) : IAsyncDisposable
{
    private static readonly HttpClient s_http = new();

    private readonly byte[] _buffer = new byte[4 << 10];
    private readonly CancellationTokenSource _stop = new();
    private ClientWebSocket _socket = new();
    private TaskCompletionSource<string> _firstQrToken = NewTokenSignal();
    private TaskCompletionSource<long> _jobArrival = NewJobSignal();
    private Task _receiveLoop = Task.CompletedTask;

    /// <summary>The QR token that the terminal currently displays.</summary>
    public string QrToken { get; private set; } = "";

    /// <summary>The API process to connect to. Set it to simulate a load balancer's failover.</summary>
    public Uri ApiAddress { get; set; } = server;

    /// <summary>Connects and waits for the first QR token.</summary>
    public async Task ConnectAsync()
    {
        _socket.Options.KeepAliveInterval = TimeSpan.Zero;
        _socket.Options.SetRequestHeader("Authorization", token);
        await _socket.ConnectAsync(new UriBuilder(ApiAddress) { Scheme = "ws", Path = "/qr" }.Uri, _stop.Token);
        await SendAsync(_socket, new { hello = new { ack = true } });
        _receiveLoop = ReadAsync(_socket);
        await _firstQrToken.Task;
    }

    /// <summary>
    /// Reconnects after a lost connection, retrying until it succeeds. A real print-api terminal waits five seconds
    /// between attempts. The benchmarks pass a shorter <paramref name="retryDelay"/>.
    /// </summary>
    public async Task ReconnectAsync(TimeSpan retryDelay)
    {
        await _receiveLoop.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        while (true)
        {
            _socket.Dispose();
            _socket = new ClientWebSocket();
            _firstQrToken = NewTokenSignal();
            try
            {
                await ConnectAsync().WaitAsync(TimeSpan.FromSeconds(10));
                return;
            }
            catch (Exception exception)
                when (exception is WebSocketException or HttpRequestException or TimeoutException or IOException)
            {
                await Task.Delay(retryDelay, TimeProvider.System, _stop.Token);
            }
        }
    }

    /// <summary>Waits for the next job and returns the timestamp of its arrival.</summary>
    public Task<long> WaitForJobAsync()
    {
        _jobArrival = NewJobSignal();
        return _jobArrival.Task;
    }

    public async ValueTask DisposeAsync()
    {
        await _stop.CancelAsync();
        _socket.Abort();
        await _receiveLoop.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        _socket.Dispose();
        _stop.Dispose();
    }

    private static TaskCompletionSource<string> NewTokenSignal() =>
        new(TaskCreationOptions.RunContinuationsAsynchronously);

    private static TaskCompletionSource<long> NewJobSignal() => new(TaskCreationOptions.RunContinuationsAsynchronously);

    private Task SendAsync(ClientWebSocket socket, object message) =>
        socket.SendAsync(
            JsonSerializer.SerializeToUtf8Bytes(message),
            WebSocketMessageType.Text,
            endOfMessage: true,
            _stop.Token
        );

    /// <summary>Prints a job. One that arrives before the hello was read has no ID.</summary>
    private async Task PrintAsync(ClientWebSocket socket, JsonElement job)
    {
        var hasId = job.TryGetProperty("id", out var id);
        if (hasId)
        {
            await SendAsync(socket, new { ack = id });
        }

        await DownloadAsync(job.GetProperty("files"));
        if (hasId)
        {
            await SendAsync(socket, new { id, state = "done" });
        }
    }

    private async Task DownloadAsync(JsonElement files)
    {
        foreach (var file in files.EnumerateArray())
        {
            using var request = new HttpRequestMessage(
                HttpMethod.Get,
                new Uri(ApiAddress, $"/print/static/{file.GetProperty("filename").GetString()}")
            );
            request.Headers.TryAddWithoutValidation("Authorization", token);
            using var content = await s_http.SendAsync(request, _stop.Token);
            content.EnsureSuccessStatusCode();
        }
    }

    private async Task ReadAsync(ClientWebSocket socket)
    {
        try
        {
            while (true)
            {
                var part = await socket.ReceiveAsync(_buffer.AsMemory(), _stop.Token);
                if (part.MessageType is WebSocketMessageType.Close)
                {
                    throw new IOException("The server ended the connection.");
                }

                var at = Stopwatch.GetTimestamp();
                var message = JsonSerializer.Deserialize<JsonElement>(_buffer.AsSpan(0, part.Count));
                QrToken = message.GetProperty("qr_token").GetString()!;
                _firstQrToken.TrySetResult(QrToken);
                if (message.TryGetProperty("files", out _))
                {
                    await PrintAsync(socket, message);
                    _jobArrival.TrySetResult(at);
                }
            }
        }
        catch (Exception exception)
        {
            _firstQrToken.TrySetException(exception);
            _jobArrival.TrySetException(exception);
            throw;
        }
    }
}
