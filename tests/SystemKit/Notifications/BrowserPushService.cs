using System.Buffers.Text;
using System.Collections.Concurrent;
using System.Net.WebSockets;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;

namespace Actors.SystemKit;

/// <summary>
/// A fake of Mozilla's push service for Firefox. It accepts encrypted messages over HTTP (RFC 8030) and delivers them
/// over Firefox's WebSocket protocol. A message stays queued until the browser acknowledges it, so an offline browser
/// receives it on reconnecting.
/// </summary>
public sealed class BrowserPushService : IAsyncDisposable
{
    private const string WebSocketSubProtocol = "push-notification";
    private const string EndpointPrefix = "/wpush/";
    private const int MaxMessageBytes = 64 << 10;
    private const int DispatchedAckCode = 100;

    private readonly ConcurrentDictionary<string, ConcurrentQueue<JsonObject>> _queuedMessages = new(
        StringComparer.Ordinal
    );
    private readonly SemaphoreSlim _sendLock = new(1, 1);
    private WebApplication? _app;
    private WebSocket? _browserSocket;
    private string _browserId = NewId();
    private int _lastMessageVersion;

    private BrowserPushService() { }

    /// <summary>The service's port on 127.0.0.1.</summary>
    public int Port { get; } = LoopbackPorts.Allocate();

    /// <summary>Whether the browser is prevented from connecting. Messages are queued meanwhile.</summary>
    public bool AreConnectionsBlocked { get; private set; }

    /// <summary>
    /// Describes each invalid VAPID token that was received, and each message that the browser failed to handle.
    /// </summary>
    public ConcurrentQueue<string> Errors { get; } = new();

    /// <summary>The number of messages that the browser has decrypted and dispatched to a service worker.</summary>
    public int DispatchedCount { get; private set; }

    /// <summary>The number of messages that the service has accepted.</summary>
    public int AcceptedCount { get; private set; }

    /// <summary>Starts the service.</summary>
    public static async Task<BrowserPushService> StartAsync()
    {
        var service = new BrowserPushService();
        var builder = WebApplication.CreateSlimBuilder(["--Logging:LogLevel:Default=None"]);
        builder.WebHost.ConfigureKestrel(kestrel => kestrel.Listen(IPAddress.Loopback, service.Port));
        service._app = builder.Build();
        service._app.UseWebSockets();
        service._app.MapPost(EndpointPrefix + "{channel}", service.AcceptMessageAsync);
        service._app.Map("/", service.HandleWebSocketAsync);
        await service._app.StartAsync();
        return service;
    }

    /// <summary>
    /// Drops the browser's connection and rejects new ones until <see cref="AllowConnections"/> is called.
    /// </summary>
    public void BlockConnections()
    {
        AreConnectionsBlocked = true;
        _browserSocket?.Abort();
    }

    /// <summary>Allows the browser to connect again.</summary>
    public void AllowConnections() => AreConnectionsBlocked = false;

    /// <summary>
    /// Discards the browser's ID and subscriptions, as a push service does when a browser has long been offline.
    /// </summary>
    public void DropSubscriptions()
    {
        _browserId = NewId();
        _queuedMessages.Clear();
        _browserSocket?.Abort();
    }

    public async ValueTask DisposeAsync()
    {
        if (_app is { } app)
        {
            _browserSocket?.Abort();
            using var now = new CancellationTokenSource(TimeSpan.Zero);
            await app.StopAsync(now.Token);
            await app.DisposeAsync();
        }

        _sendLock.Dispose();
    }

    private static string NewId() => Guid.NewGuid().ToString("n");

    private async Task AcceptMessageAsync(HttpContext http, string channel)
    {
        using var body = new MemoryStream();
        await http.Request.Body.CopyToAsync(body);
        if (!_queuedMessages.TryGetValue(channel, out var waiting))
        {
            http.Response.StatusCode = StatusCodes.Status410Gone;
            return;
        }

        var proof = VapidHeader.ParseAndValidate(
            http.Request.Headers.Authorization,
            $"http://127.0.0.1:{Port}",
            TimeProvider.System.GetUtcNow()
        );
        if (proof.Problem is { } problem)
        {
            Errors.Enqueue(problem);
            http.Response.StatusCode = StatusCodes.Status401Unauthorized;
            return;
        }

        AcceptedCount++;
        var version = Interlocked.Increment(ref _lastMessageVersion).ToString(CultureInfo.InvariantCulture);
        var message = new JsonObject
        {
            ["messageType"] = "notification",
            ["channelID"] = channel,
            ["version"] = version,
            ["ttl"] = int.Parse(http.Request.Headers["TTL"]!, CultureInfo.InvariantCulture),
            ["data"] = Base64Url.EncodeToString(body.ToArray()),
            ["headers"] = new JsonObject { ["encoding"] = "aes128gcm" },
        };
        waiting.Enqueue(message);
        http.Response.StatusCode = StatusCodes.Status201Created;
        await SendAsync(message);
    }

    private async Task HandleWebSocketAsync(HttpContext http)
    {
        if (AreConnectionsBlocked || !http.WebSockets.IsWebSocketRequest)
        {
            http.Response.StatusCode = StatusCodes.Status503ServiceUnavailable;
            return;
        }

        using var browser = await http.WebSockets.AcceptWebSocketAsync(WebSocketSubProtocol);
        _browserSocket = browser;
        var buffer = new byte[MaxMessageBytes];
        try
        {
            while (
                await browser.ReceiveAsync(buffer.AsMemory(), http.RequestAborted)
                    is { MessageType: not WebSocketMessageType.Close } received
            )
            {
                await HandleRequestAsync(JsonNode.Parse(buffer.AsSpan(0, received.Count))!.AsObject());
            }
        }
        catch (Exception exception) when (exception is WebSocketException or OperationCanceledException)
        {
            // The connection was cut, or the browser was closed.
        }
    }

    private async Task HandleRequestAsync(JsonObject request)
    {
        switch ((string?)request["messageType"])
        {
            case "hello":
                await SendAsync(
                    new JsonObject
                    {
                        ["messageType"] = "hello",
                        ["status"] = 200,
                        ["uaid"] = _browserId,
                        ["use_webpush"] = true,
                        ["broadcasts"] = new JsonObject(),
                    }
                );
                foreach (var message in _queuedMessages.Values.SelectMany(channel => channel))
                {
                    await SendAsync(message);
                }

                break;
            case "register":
                var channel = (string)request["channelID"]!;
                _queuedMessages.TryAdd(channel, new ConcurrentQueue<JsonObject>());
                await SendAsync(
                    new JsonObject
                    {
                        ["messageType"] = "register",
                        ["status"] = 200,
                        ["channelID"] = channel,
                        ["pushEndpoint"] = $"http://127.0.0.1:{Port}{EndpointPrefix}{channel}",
                    }
                );
                break;
            case "unregister":
                _queuedMessages.TryRemove((string)request["channelID"]!, out _);
                await SendAsync(
                    new JsonObject
                    {
                        ["messageType"] = "unregister",
                        ["status"] = 200,
                        ["channelID"] = (string)request["channelID"]!,
                    }
                );
                break;
            case "ack":
                request["updates"]!.AsArray().ToList().ForEach(update => HandleAcknowledgement(update!));
                break;
            case "nack":
                Errors.Enqueue(request.ToJsonString());
                break;
            case "broadcast_subscribe":
                await SendAsync(new JsonObject { ["broadcasts"] = new JsonObject() });
                break;
            case null:
                await SendAsync([]);
                break;
        }
    }

    private void HandleAcknowledgement(JsonNode update)
    {
        if ((int?)update["code"] == DispatchedAckCode)
        {
            DispatchedCount++;
        }
        else
        {
            Errors.Enqueue(update.ToJsonString());
        }

        if (_queuedMessages.TryGetValue((string)update["channelID"]!, out var waiting))
        {
            var version = (string)update["version"]!;
            foreach (var _ in Enumerable.Range(0, waiting.Count))
            {
                if (waiting.TryDequeue(out var message) && (string?)message["version"] != version)
                {
                    waiting.Enqueue(message);
                }
            }
        }
    }

    /// <summary>
    /// Sends a message if the browser is connected. Unacknowledged push messages are sent again when the browser
    /// reconnects.
    /// </summary>
    private async Task SendAsync(JsonObject message)
    {
        await _sendLock.WaitAsync();
        try
        {
            if (_browserSocket is { State: WebSocketState.Open } browser)
            {
                await browser.SendAsync(
                    JsonSerializer.SerializeToUtf8Bytes(message),
                    WebSocketMessageType.Text,
                    endOfMessage: true,
                    CancellationToken.None
                );
            }
        }
        catch (WebSocketException)
        {
            // The browser disconnected during the send.
        }
        finally
        {
            _sendLock.Release();
        }
    }
}
