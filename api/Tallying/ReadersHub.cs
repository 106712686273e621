using System.Runtime.CompilerServices;
using Microsoft.AspNetCore.Http.Features;

namespace Actors.Api.Tallying;

/// <summary>
/// The SignalR hub for online reader pages. It accepts scans and pushes other readers' events. It stores no state
/// of its own: the grains and the event log are the source of truth.
/// </summary>
internal sealed class ReadersHub(TallySync sync, PushGroups groups, IGrainFactory grains, TimeProvider time)
    : Microsoft.AspNetCore.SignalR.Hub
{
    private Guid Reader => (Guid)Context.Items[typeof(ReadersHub)]!;

    internal static void Map(IEndpointRouteBuilder app) =>
        app.MapLimitedHub<ReadersHub>("/hubs/readers").Add(RejectInvalidReaders);

    public override async Task OnConnectedAsync()
    {
        // The reader was validated before the connection was accepted.
        var id = Guid.Parse(Context.GetHttpContext()!.Request.Query["reader"]!);
        Context.Items[typeof(ReadersHub)] = id;
        await groups.SubscribeAsync(
            Context.Features.GetRequiredFeature<HubConnectionContext>(),
            grains.GetReaderGrain(id),
            new ReaderPushes(id, grains, time)
        );
    }

    public override Task OnDisconnectedAsync(Exception? exception) => groups.UnsubscribeAsync(Context.ConnectionId);

    /// <summary>Records one scan, <c>{certificate,event,timestamp,now?,more?}</c>, and returns its outcome.</summary>
    public async Task<JsonElement> Scan(JsonElement scan)
    {
        if (!SyncBody.TryParseScan(scan, out var request, out var error))
        {
            throw HubProblems.CreateException(Problem.Invalid, error);
        }

        var outcome = await RunAsync(request);
        return Write(json =>
        {
            SyncResponseWriter.WriteOutcome(json, outcome.Results[0]);
            SyncResponseWriter.WriteFirst(json, outcome.Results[0].First, Reader);
        });
    }

    /// <summary>
    /// Records a batch of scans, <c>{events,cursor,now?,limit?,more?}</c>, and returns their outcomes and the events
    /// after the cursor.
    /// </summary>
    public async Task<JsonElement> Sync(JsonElement body)
    {
        if (!SyncBody.TryParse(body, out var request, out var error))
        {
            throw HubProblems.CreateException(Problem.Invalid, error);
        }

        var outcome = await RunAsync(request);
        return Write(json => SyncResponseWriter.WriteProperties(json, outcome, Reader, "cursor", numericCursor: false));
    }

    private async Task<SyncOutcome> RunAsync(SyncRequest request)
    {
        var outcome = await sync.RunAsync(Reader, request, Context.ConnectionAborted);
        if (TallyProblems.FromStatus(outcome.Status) is { } problem)
        {
            throw HubProblems.CreateException(problem);
        }

        return outcome;
    }

    private static JsonElement Write(Action<Utf8JsonWriter> members)
    {
        using var buffer = JsonBuffer.Rent();
        buffer.Json.WriteStartObject();
        members(buffer.Json);
        buffer.Json.WriteEndObject();
        return JsonElement.Parse(buffer.Complete().Span);
    }

    /// <summary>Rejects connections from unknown, expired or not yet valid readers with an HTTP error.</summary>
    private static void RejectInvalidReaders(EndpointBuilder endpoint)
    {
        var next = endpoint.RequestDelegate!;
        endpoint.RequestDelegate = async http =>
        {
            var grainFactory = http.RequestServices.GetRequiredService<IGrainFactory>();
            var timeProvider = http.RequestServices.GetRequiredService<TimeProvider>();
            var (reader, problem) = await grainFactory.OpenReaderAsync(http.Request.Query["reader"], timeProvider);
            if (problem is null)
            {
                BodyLease.ChargeToReader(http, reader!.Id);
                await next(http);
                return;
            }

            var wait =
                problem == TallyProblems.ReaderUnknown ? await http.CountFailedAttemptAsync(GuessKind.Readers) : null;
            var result = wait is null ? problem.ToResult() : http.TooManyAttempts(wait.Value);
            await result.ExecuteAsync(http);
        };
    }
}

/// <summary>Converts grain pushes into hub messages for one reader's pages (protocols/hubs.md).</summary>
internal sealed class ReaderPushes(Guid reader, IGrainFactory grains, TimeProvider time) : IPushWriter
{
    private static readonly TimeSpan s_retryDelay = TimeSpan.FromMilliseconds(500);
    private static readonly SerializedHubMessage s_missed = SerializeEvents(new EventsPush([], More: true));

    /// <summary>Caches each serialised push, because all readers of a campaign receive the same events.</summary>
    private static readonly ConditionalWeakTable<EventsPush, SerializedHubMessage> s_events = [];

    private int _pendingChanges;

    public SerializedHubMessage? Missed => s_missed;

    public async ValueTask<SerializedHubMessage?> WriteAsync(Push push) =>
        push switch
        {
            EventsPush events => s_events.GetValue(events, SerializeEvents),
            ConflictPush { Conflict: var conflict } => HubRecords.Invocation("Conflict", json =>
            {
                json.WriteString("event", conflict.EventId);
                json.WriteString("certificate", conflict.CertificateId);
                SyncResponseWriter.WriteFirst(json, conflict.First, reader);
            }),
            CountersPush { Counters: var counters } => HubRecords.Invocation("Counters", json =>
                SyncResponseWriter.WriteCounters(json, counters)
            ),
            ConfigurationPush => await LoadConfigurationAsync(),
            _ => null,
        };

    /// <summary>
    /// Serialises an events push. Pushes must not advance the client's cursor, so the cursor is empty. A client that
    /// uses it anyway restarts from the beginning and misses nothing.
    /// </summary>
    private static SerializedHubMessage SerializeEvents(EventsPush push) => HubRecords.Invocation("Events", json =>
        {
            json.WriteString("cursor", "");
            json.WriteBoolean("more", push.More);
            SyncResponseWriter.WriteEvents(json, push.Events);
        });

    /// <summary>
    /// Loads the reader's configuration, coalescing rapid changes into one message. It retries during an outage,
    /// because this push is the page's only notification of the change.
    /// </summary>
    private async Task<SerializedHubMessage?> LoadConfigurationAsync()
    {
        if (Interlocked.Increment(ref _pendingChanges) > 1)
        {
            // A load is already in progress and will reload to pick up this change.
            return null;
        }

        while (true)
        {
            var seen = Volatile.Read(ref _pendingChanges);
            try
            {
                var (opened, _) = await grains.OpenReaderAsync(reader.ToString(), time);
                // If the reader is no longer valid, trigger a sync. The sync is rejected and the page closes.
                var configuration = opened is null
                    ? s_missed
                    : HubRecords.Call("Configuration", await ReaderConfiguration.CreateAsync(opened, grains, time));
                if (Interlocked.CompareExchange(ref _pendingChanges, 0, seen) == seen)
                {
                    return configuration;
                }
            }
            catch (Exception exception) when (Outages.IsOutage(exception))
            {
                // Retry after the delay.
            }

            await Task.Delay(s_retryDelay, TimeProvider.System);
        }
    }
}
