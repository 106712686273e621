using System.Buffers.Text;
using System.Net.WebSockets;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;

namespace Actors.SystemKit;

/// <summary>
/// A push service that Firefox takes for Mozilla's: on one side it takes messages as all push services do (RFC 8030), on the
/// other it speaks the browser's own protocol over a WebSocket. What it passes on it cannot read. A message stays until the
/// browser has it, so that one that was away gets it when it comes back.
/// </summary>
public sealed class BrowserPushService : IAsyncDisposable
{
    private const string Protocol = "push-notification";
    private const string Endpoints = "/wpush/";
    private const int MaxMessage = 64 << 10;
    private const int Dispatched = 100;

    private readonly ConcurrentDictionary<string, ConcurrentQueue<JsonObject>> _waiting = new(StringComparer.Ordinal);
    private readonly SemaphoreSlim _turn = new(1, 1);
    private WebApplication? _app;
    private WebSocket? _browser;
    private string _browserId = NewId();
    private int _version;

    private BrowserPushService() { }

    /// <summary>Its port on 127.0.0.1.</summary>
    public int Port { get; } = LoopbackPorts.Next();

    /// <summary>Whether the browser is cut off: messages wait.</summary>
    public bool IsCutOff { get; private set; }

    /// <summary>What the sender did wrong, or the browser could not read.</summary>
    public ConcurrentQueue<string> Wrong { get; } = new();

    /// <summary>How many messages the browser has read and handed to a service worker.</summary>
    public int Dispatches { get; private set; }

    /// <summary>How many messages the service took.</summary>
    public int Taken { get; private set; }

    /// <summary>Starts one.</summary>
    public static async Task<BrowserPushService> StartAsync()
    {
        var service = new BrowserPushService();
        var builder = WebApplication.CreateSlimBuilder(["--Logging:LogLevel:Default=None"]);
        builder.WebHost.ConfigureKestrel(kestrel => kestrel.Listen(IPAddress.Loopback, service.Port));
        service._app = builder.Build();
        service._app.UseWebSockets();
        service._app.MapPost(Endpoints + "{channel}", service.TakeAsync);
        service._app.Map("/", service.ServeAsync);
        await service._app.StartAsync();
        return service;
    }

    /// <summary>The browser loses its connection, and gets none until <see cref="Connect"/>.</summary>
    public void CutOff()
    {
        IsCutOff = true;
        _browser?.Abort();
    }

    /// <summary>The browser may connect again.</summary>
    public void Connect() => IsCutOff = false;

    /// <summary>It forgets the browser and all its subscriptions, as services do with one that was away for long.</summary>
    public void Forget()
    {
        _browserId = NewId();
        _waiting.Clear();
        _browser?.Abort();
    }

    public async ValueTask DisposeAsync()
    {
        if (_app is { } app)
        {
            _browser?.Abort();
            using var now = new CancellationTokenSource(TimeSpan.Zero);
            await app.StopAsync(now.Token);
            await app.DisposeAsync();
        }

        _turn.Dispose();
    }

    private static string NewId() => Guid.NewGuid().ToString("n");

    private async Task TakeAsync(HttpContext http, string channel)
    {
        using var body = new MemoryStream();
        await http.Request.Body.CopyToAsync(body);
        if (!_waiting.TryGetValue(channel, out var waiting))
        {
            http.Response.StatusCode = StatusCodes.Status410Gone;
            return;
        }

        var proof = VapidProof.Read(
            http.Request.Headers.Authorization,
            $"http://127.0.0.1:{Port}",
            TimeProvider.System.GetUtcNow()
        );
        if (proof.Problem is { } problem)
        {
            Wrong.Enqueue(problem);
            http.Response.StatusCode = StatusCodes.Status401Unauthorized;
            return;
        }

        Taken++;
        var version = Interlocked.Increment(ref _version).ToString(CultureInfo.InvariantCulture);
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

    private async Task ServeAsync(HttpContext http)
    {
        if (IsCutOff || !http.WebSockets.IsWebSocketRequest)
        {
            http.Response.StatusCode = StatusCodes.Status503ServiceUnavailable;
            return;
        }

        using var browser = await http.WebSockets.AcceptWebSocketAsync(Protocol);
        _browser = browser;
        var buffer = new byte[MaxMessage];
        try
        {
            while (
                await browser.ReceiveAsync(buffer.AsMemory(), http.RequestAborted)
                    is { MessageType: not WebSocketMessageType.Close } received
            )
            {
                await AnswerAsync(JsonNode.Parse(buffer.AsSpan(0, received.Count))!.AsObject());
            }
        }
        catch (Exception gone) when (gone is WebSocketException or OperationCanceledException)
        {
            // cut off, or the browser was closed
        }
    }

    private async Task AnswerAsync(JsonObject asked)
    {
        switch ((string?)asked["messageType"])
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
                foreach (var message in _waiting.Values.SelectMany(channel => channel))
                {
                    await SendAsync(message);
                }

                break;
            case "register":
                var channel = (string)asked["channelID"]!;
                _waiting.TryAdd(channel, new ConcurrentQueue<JsonObject>());
                await SendAsync(
                    new JsonObject
                    {
                        ["messageType"] = "register",
                        ["status"] = 200,
                        ["channelID"] = channel,
                        ["pushEndpoint"] = $"http://127.0.0.1:{Port}{Endpoints}{channel}",
                    }
                );
                break;
            case "unregister":
                _waiting.TryRemove((string)asked["channelID"]!, out _);
                await SendAsync(
                    new JsonObject
                    {
                        ["messageType"] = "unregister",
                        ["status"] = 200,
                        ["channelID"] = (string)asked["channelID"]!,
                    }
                );
                break;
            case "ack":
                asked["updates"]!.AsArray().ToList().ForEach(update => Acknowledge(update!));
                break;
            case "nack":
                Wrong.Enqueue(asked.ToJsonString());
                break;
            case "broadcast_subscribe":
                await SendAsync(new JsonObject { ["broadcasts"] = new JsonObject() });
                break;
            case null:
                await SendAsync([]);
                break;
        }
    }

    private void Acknowledge(JsonNode update)
    {
        if ((int?)update["code"] == Dispatched)
        {
            Dispatches++;
        }
        else
        {
            Wrong.Enqueue(update.ToJsonString());
        }

        if (_waiting.TryGetValue((string)update["channelID"]!, out var waiting))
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

    /// <summary>Not said to a browser that is away: it gets what waits when it says hello.</summary>
    private async Task SendAsync(JsonObject message)
    {
        await _turn.WaitAsync();
        try
        {
            if (_browser is { State: WebSocketState.Open } browser)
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
            // it went while this was said
        }
        finally
        {
            _turn.Release();
        }
    }
}
