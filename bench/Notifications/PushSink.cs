using System.Collections.Concurrent;
using System.Net;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Server.Kestrel.Core;

namespace Actors.Bench.Notifications;

/// <summary>A push service that takes everything and reads nothing, over HTTP/2 in clear text: what is measured is who sends.</summary>
internal sealed class PushSink : IAsyncDisposable
{
    private const string Prefix = "/push/";
    private readonly int _port = LoopbackPorts.Next();
    private readonly ConcurrentDictionary<string, long> _awaited = new(StringComparer.Ordinal);
    private WebApplication? _app;
    private int[] _taken = [];
    private int _count;

    /// <summary>Devices that took something since <see cref="Expect"/>.</summary>
    public int Count => _count;

    /// <summary>When the last of them did.</summary>
    public long LastAt { get; private set; }

    /// <summary>How often devices took something that they had.</summary>
    public int Twice => _taken.Sum(times => Math.Max(0, times - 1));

    /// <summary>The address of a device.</summary>
    public Uri EndpointOf(int device) =>
        new(string.Create(CultureInfo.InvariantCulture, $"http://127.0.0.1:{_port}{Prefix}{device}"));

    /// <summary>The address of a device whose messages are timed one by one.</summary>
    public Uri EndpointOf(string device) => new($"http://127.0.0.1:{_port}{Prefix}{device}");

    /// <summary>Counts from 0, for this many devices.</summary>
    public void Expect(int devices) => (_taken, _count) = (new int[devices], 0);

    /// <summary>When a timed device got something, or null when it did not yet.</summary>
    public long? ArrivedAt(string device) => _awaited.TryGetValue(device, out var at) ? at : null;

    /// <summary>Starts it, or starts it again on the same port.</summary>
    public async Task StartAsync()
    {
        var builder = WebApplication.CreateSlimBuilder(["--Logging:LogLevel:Default=None"]);
        builder.WebHost.ConfigureKestrel(kestrel =>
        {
            kestrel.Limits.Http2.MaxStreamsPerConnection = 1_000;
            kestrel.Listen(IPAddress.Loopback, _port, static listen => listen.Protocols = HttpProtocols.Http2);
        });
        _app = builder.Build();
        _app.Run(TakeAsync);
        await _app.StartAsync();
    }

    /// <summary>It is gone, with all connections.</summary>
    public async Task StopAsync()
    {
        if (_app is { } app)
        {
            _app = null;
            using var now = new CancellationTokenSource(TimeSpan.Zero);
            await app.StopAsync(now.Token);
            await app.DisposeAsync();
        }
    }

    public async ValueTask DisposeAsync() => await StopAsync();

    private async Task TakeAsync(HttpContext http)
    {
        await http.Request.Body.CopyToAsync(Stream.Null);
        var device = http.Request.Path.Value![Prefix.Length..];
        if (!int.TryParse(device, NumberStyles.None, CultureInfo.InvariantCulture, out var number))
        {
            _awaited.TryAdd(device, Stopwatch.GetTimestamp());
        }
        else if (number < _taken.Length && Interlocked.Increment(ref _taken[number]) == 1)
        {
            Interlocked.Increment(ref _count);
            LastAt = Stopwatch.GetTimestamp();
        }

        http.Response.StatusCode = StatusCodes.Status201Created;
    }
}
