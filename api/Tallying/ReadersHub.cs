using System.Runtime.CompilerServices;
using Microsoft.AspNetCore.Http.Features;

namespace Actors.Api.Tallying;

/// <summary>Readers' pages that are online: scans are answered and other readers' scans pushed. It never holds truth.</summary>
internal sealed class ReadersHub(TallySync sync, PushGroups groups, IGrainFactory grains, TimeProvider time)
    : Microsoft.AspNetCore.SignalR.Hub
{
    private Guid Reader => (Guid)Context.Items[typeof(ReadersHub)]!;

    internal static void Map(IEndpointRouteBuilder app) =>
        app.MapLimitedHub<ReadersHub>("/hubs/readers").Add(RefuseStrangers);

    public override async Task OnConnectedAsync()
    {
        // there is such a reader, or the connection would not have been made
        var id = Guid.Parse(Context.GetHttpContext()!.Request.Query["reader"]!);
        Context.Items[typeof(ReadersHub)] = id;
        await groups.EnterAsync(
            Context.Features.GetRequiredFeature<HubConnectionContext>(),
            grains.GetReaderGrain(id),
            new ReaderPushes(id, grains, time)
        );
    }

    public override Task OnDisconnectedAsync(Exception? exception) => groups.LeaveAsync(Context.ConnectionId);

    /// <summary>One scan: <c>{certificate,event,timestamp,now?,more?}</c>; the decision.</summary>
    public async Task<JsonElement> Scan(JsonElement scan)
    {
        if (!SyncBody.TryParseScan(scan, out var request, out var error))
        {
            throw HubProblems.Refuse(Problem.Invalid, error);
        }

        var outcome = await RunAsync(request);
        return Write(json =>
        {
            SyncAnswer.WriteOutcome(json, outcome.Results[0]);
            SyncAnswer.WriteFirst(json, outcome.Results[0].First, Reader);
        });
    }

    /// <summary>Scans and a cursor: <c>{events,cursor,now?,limit?,more?}</c>; what was seen since, and the decisions.</summary>
    public async Task<JsonElement> Sync(JsonElement body)
    {
        if (!SyncBody.TryParse(body, out var request, out var error))
        {
            throw HubProblems.Refuse(Problem.Invalid, error);
        }

        var outcome = await RunAsync(request);
        return Write(json => SyncAnswer.WriteMembers(json, outcome, Reader, "cursor", numericCursor: false));
    }

    private async Task<SyncOutcome> RunAsync(SyncRequest request)
    {
        var outcome = await sync.RunAsync(Reader, request, Context.ConnectionAborted);
        return TallyProblems.Of(outcome.Status) is { } problem ? throw HubProblems.Refuse(problem) : outcome;
    }

    private static JsonElement Write(Action<Utf8JsonWriter> members)
    {
        using var answer = JsonBuffer.Rent();
        answer.Json.WriteStartObject();
        members(answer.Json);
        answer.Json.WriteEndObject();
        return JsonElement.Parse(answer.Complete().Span);
    }

    /// <summary>A page of a reader that may not be opened gets no connection, and an answer that says why.</summary>
    private static void RefuseStrangers(EndpointBuilder endpoint)
    {
        var next = endpoint.RequestDelegate!;
        endpoint.RequestDelegate = async http =>
        {
            var (reader, problem) = await http
                .RequestServices.GetRequiredService<IGrainFactory>()
                .OpenReaderAsync(http.Request.Query["reader"], http.RequestServices.GetRequiredService<TimeProvider>());
            if (problem is null)
            {
                BodyLease.ChargeToReader(http, reader!.Id);
                await next(http);
                return;
            }

            var wait =
                problem == TallyProblems.ReaderUnknown ? await http.CountFailedAttemptAsync(GuessKind.Readers) : null;
            await (wait is null ? problem.ToResult() : http.TooManyAttempts(wait.Value)).ExecuteAsync(http);
        };
    }
}

/// <summary>What a reader's pages are sent (protocols/hubs.md).</summary>
internal sealed class ReaderPushes(Guid reader, IGrainFactory grains, TimeProvider time) : IPushWriter
{
    private static readonly TimeSpan s_pause = TimeSpan.FromMilliseconds(500);
    private static readonly SerializedHubMessage s_missed = Events(new EventsPush([], More: true));

    /// <summary>All readers of a campaign are told the same events, which are written once.</summary>
    private static readonly ConditionalWeakTable<EventsPush, SerializedHubMessage> s_events = [];

    private int _changes;

    public SerializedHubMessage? Missed => s_missed;

    public async ValueTask<SerializedHubMessage?> WriteAsync(Push push) =>
        push switch
        {
            EventsPush events => s_events.GetValue(events, Events),
            ConflictPush { Conflict: var conflict } => HubRecords.Invocation("Conflict", json =>
            {
                json.WriteString("event", conflict.EventId);
                json.WriteString("certificate", conflict.CertificateId);
                SyncAnswer.WriteFirst(json, conflict.First, reader);
            }),
            CountersPush { Counters: var counters } => HubRecords.Invocation("Counters", json =>
                SyncAnswer.WriteCounters(json, counters)
            ),
            ConfigurationPush => await LoadAsync(),
            _ => null,
        };

    /// <summary>A push moves no cursor: who takes it for one starts from the beginning, and misses nothing.</summary>
    private static SerializedHubMessage Events(EventsPush push) => HubRecords.Invocation("Events", json =>
        {
            json.WriteString("cursor", "");
            json.WriteBoolean("more", push.More);
            SyncAnswer.WriteEvents(json, push.Events);
        });

    /// <summary>Many changes in a row are few for the pages. Nothing else tells of them, so an outage is waited for.</summary>
    private async Task<SerializedHubMessage?> LoadAsync()
    {
        if (Interlocked.Increment(ref _changes) > 1)
        {
            // the one before it looks again
            return null;
        }

        while (true)
        {
            var seen = Volatile.Read(ref _changes);
            try
            {
                var (opened, _) = await grains.OpenReaderAsync(reader.ToString(), time);
                // the page of a reader that was ended synchronises, is refused, and closes
                var configuration = opened is null
                    ? s_missed
                    : HubRecords.Call("Configuration", await ReaderConfiguration.OfAsync(opened, grains, time));
                if (Interlocked.CompareExchange(ref _changes, 0, seen) == seen)
                {
                    return configuration;
                }
            }
            catch (Exception failure) when (Outages.Include(failure))
            {
                // again in a moment
            }

            await Task.Delay(s_pause, TimeProvider.System);
        }
    }
}
