using System.Collections.Concurrent;
using System.Net;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Server.Kestrel.Core;

namespace Actors.Bench.Notifications;

/// <summary>
/// A fake push service that accepts and discards every message. It does almost no work and uses HTTP/2 without TLS, so
/// that the benchmark measures only the API.
/// </summary>
internal sealed class PushSink : IAsyncDisposable
{
    private const string PathPrefix = "/push/";
    private readonly int _port = LoopbackPorts.Allocate();
    private readonly ConcurrentDictionary<string, long> _arrivalTimes = new(StringComparer.Ordinal);
    private WebApplication? _app;
    private int[] _deliveryCounts = [];
    private int _reachedDeviceCount;

    /// <summary>The number of devices that have received a message since the counters were last reset.</summary>
    public int ReachedDeviceCount => _reachedDeviceCount;

    /// <summary>The timestamp at which <see cref="ReachedDeviceCount"/> last increased.</summary>
    public long LastArrivalAt { get; private set; }

    /// <summary>The number of duplicate deliveries.</summary>
    public int DuplicateCount => _deliveryCounts.Sum(times => Math.Max(0, times - 1));

    /// <summary>
    /// Returns the push URL of a numbered device. Its messages are included in <see cref="ReachedDeviceCount"/>.
    /// </summary>
    public Uri GetEndpoint(int device) =>
        new(string.Create(CultureInfo.InvariantCulture, $"http://127.0.0.1:{_port}{PathPrefix}{device}"));

    /// <summary>Returns the push URL of a named device. The arrival time of its first message is recorded.</summary>
    public Uri GetEndpoint(string device) => new($"http://127.0.0.1:{_port}{PathPrefix}{device}");

    /// <summary>Resets the counters, and allocates one for each of <paramref name="devices"/> devices.</summary>
    public void ResetCounters(int devices)
    {
        _deliveryCounts = new int[devices];
        _reachedDeviceCount = 0;
    }

    /// <summary>Returns the timestamp of a named device's first message, or null if none has arrived.</summary>
    public long? GetArrivalTime(string device) => _arrivalTimes.TryGetValue(device, out var at) ? at : null;

    /// <summary>Starts or restarts the service, always on the same port.</summary>
    public async Task StartAsync()
    {
        var builder = WebApplication.CreateSlimBuilder(["--Logging:LogLevel:Default=None"]);
        builder.WebHost.ConfigureKestrel(kestrel =>
        {
            kestrel.Limits.Http2.MaxStreamsPerConnection = 1_000;
            kestrel.Listen(IPAddress.Loopback, _port, static listen => listen.Protocols = HttpProtocols.Http2);
        });
        _app = builder.Build();
        _app.Run(ReceiveAsync);
        await _app.StartAsync();
    }

    /// <summary>Stops the service and aborts its connections.</summary>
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

    private async Task ReceiveAsync(HttpContext http)
    {
        await http.Request.Body.CopyToAsync(Stream.Null);
        var device = http.Request.Path.Value![PathPrefix.Length..];
        if (!int.TryParse(device, NumberStyles.None, CultureInfo.InvariantCulture, out var number))
        {
            _arrivalTimes.TryAdd(device, Stopwatch.GetTimestamp());
        }
        else if (number < _deliveryCounts.Length && Interlocked.Increment(ref _deliveryCounts[number]) == 1)
        {
            Interlocked.Increment(ref _reachedDeviceCount);
            LastArrivalAt = Stopwatch.GetTimestamp();
        }

        http.Response.StatusCode = StatusCodes.Status201Created;
    }
}
