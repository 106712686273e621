using System.Collections.Concurrent;
using System.Threading.Channels;
using Actors.SystemTests.Faults;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;

namespace Actors.SystemTests.Portal;

/// <summary>
/// A portal as docs/how-to/portal.md describes it. It never polls or lists: it reads a record only after a signed
/// event has named it.
/// </summary>
internal sealed class CitizenPortal(JsonClient actors) : IAsyncDisposable
{
    private readonly WebApplication _app = LoopbackServer.Create();
    private readonly ConcurrentDictionary<string, ReceivedWebhook> _events = new(StringComparer.Ordinal);
    private readonly ConcurrentDictionary<string, string> _successors = new(StringComparer.Ordinal);
    private readonly Channel<string> _pathsToFetch = Channel.CreateUnbounded<string>();
    private readonly CancellationTokenSource _stopping = new();
    private Task _fetching = Task.CompletedTask;
    private int _unfetchedCount;
    private volatile Availability _availability;

    private enum Availability
    {
        Up,
        AboutToFail,
        Down,
    }

    public static ImmutableArray<string> EventTypes { get; } =
    [
        "meeting.created",
        "meeting.moved",
        "meeting.changed",
        "meeting.handed_over",
        "meeting.cancelled",
        "meeting.closed",
        "meeting.deleted",
        "meeting.erased",
        "tally.ticket_issued",
        "tally.ticket_changed",
        "tally.ticket_renewed",
        "tally.ticket_replaced",
        "tally.ticket_transferred",
        "tally.ticket_blocked",
        "tally.ticket_unblocked",
        "tally.ticket_revoked",
        "tally.ticket_deleted",
        "tally.ticket_erased",
        "tally.entry",
        "tally.entry_undone",
        "permit.issued",
        "permit.changed",
        "permit.renewed",
        "permit.withdrawn",
        "permit.reinstated",
        "permit.deleted",
        "permit.erased",
    ];

    /// <summary>The client with the portal's own API key.</summary>
    public JsonClient Client => actors;

    public string Url => $"{_app.Urls.Single()}/in";

    public string Secret { get; set; } = "";

    /// <summary>A planted fault: the type of the events for which it fetches nothing, or null.</summary>
    public string? IgnoredType { get; set; }

    /// <summary>The portal's copies, by their paths.</summary>
    public ConcurrentDictionary<string, PortalRecord> Records { get; } = new(StringComparer.Ordinal);

    /// <summary>The events without their repetitions.</summary>
    public ICollection<ReceivedWebhook> Events => _events.Values;

    /// <summary>The IDs of the events that arrived again.</summary>
    public ConcurrentQueue<string> Repetitions { get; } = new();

    /// <summary>What Actors did against its guide.</summary>
    public ConcurrentQueue<string> Faults { get; } = new();

    public bool IsDown => _availability is Availability.Down;

    public bool IsIdle => Volatile.Read(ref _unfetchedCount) == 0;

    public async Task StartAsync()
    {
        _app.MapPost("/in", ReceiveAsync);
        await _app.StartAsync();
        _fetching = FetchAllAsync(_stopping.Token);
    }

    /// <summary>Stores the next event, and goes down before it has answered, so that Actors must repeat it.</summary>
    public void FailAtNextEvent() => _availability = Availability.AboutToFail;

    public void Recover() => _availability = Availability.Up;

    public async ValueTask DisposeAsync()
    {
        await _app.DisposeAsync();
        await _stopping.CancelAsync();
        await _fetching.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        _stopping.Dispose();
        actors.Dispose();
    }

    /// <summary>Returns the routes of the records that an item of an event concerns.</summary>
    private IEnumerable<string> ListPaths(string type, JsonNode item) =>
        type.Split('.')[0] switch
        {
            "meeting" => [PortalRecord.GetMeetingPath(item)],
            "permit" => [$"{PortalRecord.Permits}/{item["id"]}"],
            _ => ListCertificates(item).Select(id => $"{PortalRecord.GetTicketsPath((string?)item["campaign"])}/{id}"),
        };

    /// <summary>A late scan can name a replaced certificate, and changes the balance of the current one.</summary>
    private string[] ListCertificates(JsonNode item)
    {
        var ticket = (string)item["ticket"]!;
        if ((string?)item["successor"] is { } successor)
        {
            _successors[ticket] = successor;
        }

        var named = (string)item["certificate"]!;
        return _successors.TryGetValue(ticket, out var current) ? [named, current] : [named];
    }

    private async Task ReceiveAsync(HttpContext http)
    {
        if (IsDown)
        {
            http.Response.StatusCode = StatusCodes.Status503ServiceUnavailable;
            return;
        }

        using var body = new StreamReader(http.Request.Body);
        var headers = http.Request.Headers;
        var received = new ReceivedWebhook(
            headers["webhook-id"]!,
            headers["webhook-timestamp"]!,
            headers["webhook-signature"]!,
            await body.ReadToEndAsync(http.RequestAborted)
        );
        if (!received.IsSignedWith(Secret))
        {
            Faults.Enqueue($"The signature is wrong: {received}");
            http.Response.StatusCode = StatusCodes.Status401Unauthorized;
            return;
        }

        Store(received);
        if (_availability is Availability.AboutToFail)
        {
            _availability = Availability.Down;
            http.Abort();
        }
    }

    private void Store(ReceivedWebhook received)
    {
        if (_events.TryAdd(received.Id, received))
        {
            var items = received.Type == IgnoredType ? [] : received.Data["items"]!.AsArray();
            foreach (var path in items.SelectMany(item => ListPaths(received.Type, item!)))
            {
                Interlocked.Increment(ref _unfetchedCount);
                _pathsToFetch.Writer.TryWrite(path);
            }

            return;
        }

        Repetitions.Enqueue(received.Id);
        if (_events[received.Id].Body != received.Body)
        {
            Faults.Enqueue($"One ID has two bodies: {_events[received.Id]} and {received}");
        }
    }

    /// <summary>Fetches one record at a time, so that an older answer cannot replace a newer one.</summary>
    private async Task FetchAllAsync(CancellationToken cancellationToken)
    {
        await foreach (var path in _pathsToFetch.Reader.ReadAllAsync(cancellationToken))
        {
            while (!await TryFetchAsync(path))
            {
                await Task.Delay(TimeSpan.FromMilliseconds(100), TimeProvider.System, cancellationToken);
            }

            Interlocked.Decrement(ref _unfetchedCount);
        }
    }

    /// <returns>False if Actors is unavailable, or if a ticket was transferred before its balance was read.</returns>
    private async Task<bool> TryFetchAsync(string path)
    {
        try
        {
            if (await PortalRecord.FetchAsync(actors, path) is { } record)
            {
                Records[path] = record;
            }
            else
            {
                Records.TryRemove(path, out _);
            }
        }
        catch (HttpRequestException error)
            when (error.StatusCode is null or HttpStatusCode.ServiceUnavailable or HttpStatusCode.Conflict)
        {
            return false;
        }
        catch (HttpRequestException error)
        {
            Faults.Enqueue(error.Message);
        }

        return true;
    }
}
