using System.Collections.Concurrent;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Extensions;

namespace Actors.TestKit;

/// <summary>
/// A pretix server with one organiser, for the part of the REST API that a check-in device uses
/// (https://docs.pretix.eu/dev/api/). It starts quickly, so each test can have its own.
/// </summary>
/// <remarks>The host under test needs <see cref="Host"/> in <c>Webhooks:InternalHosts</c>.</remarks>
public sealed class FakePretix : IAsyncDisposable
{
    public const string Host = "127.0.0.1";
    public const string Organizer = "townhall";

    private readonly WebApplication _app = LoopbackServer.Create();
    private readonly ConcurrentQueue<FakePretixRequest> _requests = new();
    private readonly CancellationTokenSource _stopping = new();
    private readonly TimeProvider _time;
    private readonly FakePretixRoutes _routes;
    private DateTimeOffset _lastTime;
    private long _lastId = 100;

    private FakePretix(TimeProvider time)
    {
        _time = time;
        _routes = new(this);
        Event = AddEvent("gala", "Winter gala");
    }

    /// <summary>The base URL, without a final slash.</summary>
    public string Url => _app.Urls.Single();

    /// <summary>The event "gala", which exists from the start.</summary>
    public FakePretixEvent Event { get; }

    public ImmutableList<FakePretixEvent> Events { get; private set; } = [];

    public ImmutableList<FakePretixDevice> Devices { get; private set; } = [];

    /// <summary>All requests so far, including those that failed.</summary>
    public IReadOnlyList<FakePretixRequest> Requests => [.. _requests];

    /// <summary>Runs before each request, and returns how it fails, or null. It may also change the data.</summary>
    public Func<FakePretixRequest, FakePretixFault?>? Fault { get; set; }

    public int PageSize { get; set; } = 50;

    /// <summary>The base of the links to further pages, which is wrong behind a misconfigured proxy.</summary>
    public string? LinkBase { get; set; }

    internal Lock Gate { get; } = new();

    public static async Task<FakePretix> StartAsync(TimeProvider? time = null)
    {
        var pretix = new FakePretix(time ?? TimeProvider.System);
        pretix._app.Run(pretix.HandleAsync);
        await pretix._app.StartAsync(CancellationToken.None);
        return pretix;
    }

    /// <summary>Adds an event with one product and one check-in list.</summary>
    public FakePretixEvent AddEvent(string slug, string name)
    {
        var added = new FakePretixEvent(this, slug, name);
        Events = Events.Add(added);
        return added;
    }

    public FakePretixDevice AddDevice(string profile = FakePretixDevice.FullProfile)
    {
        var device = new FakePretixDevice(Url, NextId(), profile);
        Devices = Devices.Add(device);
        return device;
    }

    /// <summary>Fails the next request whose path contains <paramref name="path"/>.</summary>
    public void FailOnce(string path, FakePretixFault fault)
    {
        var matches = 0;
        Fault = request => request.Has(path) && Interlocked.Increment(ref matches) == 1 ? fault : null;
    }

    public async ValueTask DisposeAsync()
    {
        await _stopping.CancelAsync();
        await _app.DisposeAsync();
        _stopping.Dispose();
    }

    internal long NextId() => Interlocked.Increment(ref _lastId);

    /// <summary>Returns a later time on each call, even if the test's clock stands still.</summary>
    internal DateTimeOffset Now()
    {
        lock (Gate)
        {
            var now = ToMicroseconds(_time.GetUtcNow());
            _lastTime = now > _lastTime ? now : _lastTime.AddMicroseconds(1);
            return _lastTime;
        }
    }

    internal static DateTimeOffset ToMicroseconds(DateTimeOffset time) =>
        time.AddTicks(-(time.Ticks % TimeSpan.TicksPerMicrosecond));

    private async Task HandleAsync(HttpContext context)
    {
        using var aborted = CancellationTokenSource.CreateLinkedTokenSource(context.RequestAborted, _stopping.Token);
        var request = await ReadAsync(context.Request, aborted.Token);
        _requests.Enqueue(request);
        var fault = Fault?.Invoke(request) ?? new();
        await fault.Delay.WaitAsync(aborted.Token);
        var answer = fault.Answer ?? _routes.Answer(request);
        if (fault.DropsConnection)
        {
            context.Abort();
            return;
        }

        context.Response.StatusCode = answer.Status;
        context.Response.ContentType = "application/json";
        if (answer.Header is var (name, value))
        {
            context.Response.Headers[name] = value;
        }

        await context.Response.WriteAsync(answer.Body, aborted.Token);
    }

    private static async Task<FakePretixRequest> ReadAsync(HttpRequest request, CancellationToken cancellationToken)
    {
        // Django sees an empty body unless the request has a Content-Length.
        var body =
            request.ContentLength > 0 && request.HasJsonContentType()
                ? await JsonNode.ParseAsync(request.Body, cancellationToken: cancellationToken)
                : null;
        return new(
            request.Method,
            new Uri(request.GetEncodedUrl()),
            request.Headers.Authorization,
            request.Headers["X-Idempotency-Key"],
            body as JsonObject ?? []
        );
    }
}
