using Microsoft.AspNetCore.Http.Features;

namespace Actors.Api.Tallying;

/// <summary>
/// The SignalR hub for online reader pages. It accepts scans and pushes the scans of other readers. It stores no state
/// of its own: the grains and the scan log are the source of truth.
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

    /// <summary>
    /// Records one scan and returns its outcome. The argument is <c>{certificate,event,timestamp,now?,more?}</c>.
    /// </summary>
    public async Task<JsonElement> Scan(JsonElement scan)
    {
        if (!SyncRequestParser.TryParseScan(scan, out var request, out var error))
        {
            throw HubProblems.CreateException(Problem.Invalid, Verbatim(error));
        }

        var outcome = await RunAsync(request);
        return BuildJsonObject(json =>
        {
            SyncResponseWriter.WriteOutcome(json, outcome.Results[0]);
            SyncResponseWriter.WriteFirstScan(json, outcome.Results[0].First, Reader);
        });
    }

    /// <summary>
    /// Records a batch of scans. Returns their outcomes and the scan log events after <c>cursor</c>. The argument is
    /// <c>{events,cursor,now?,limit?,more?}</c>.
    /// </summary>
    public async Task<JsonElement> Sync(JsonElement body)
    {
        if (!SyncRequestParser.TryParse(body, out var request, out var error))
        {
            throw HubProblems.CreateException(Problem.Invalid, Verbatim(error));
        }

        var outcome = await RunAsync(request);
        return BuildJsonObject(json =>
            SyncResponseWriter.WriteProperties(json, outcome, Reader, "cursor", numericCursor: false)
        );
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

    private static JsonElement BuildJsonObject(Action<Utf8JsonWriter> members)
    {
        using var buffer = JsonBuffer.Rent();
        buffer.Json.WriteStartObject();
        members(buffer.Json);
        buffer.Json.WriteEndObject();
        return JsonElement.Parse(buffer.FlushAndGetBytes().Span);
    }

    /// <summary>
    /// Makes the hub return an HTTP error, before connecting, if the reader is unknown, expired or not valid yet.
    /// </summary>
    private static void RejectInvalidReaders(EndpointBuilder endpoint)
    {
        var next = endpoint.RequestDelegate!;
        endpoint.RequestDelegate = async http =>
        {
            var grainFactory = http.RequestServices.GetRequiredService<IGrainFactory>();
            var timeProvider = http.RequestServices.GetRequiredService<TimeProvider>();
            var (reader, problem) = await grainFactory.FindValidReaderAsync(http.Request.Query["reader"], timeProvider);
            if (problem is null)
            {
                BodyLease.ChargeToReader(http, reader!.Id);
                await next(http);
                return;
            }

            var wait =
                problem == TallyProblems.ReaderUnknown ? await http.CountFailedAttemptAsync(GuessKind.Readers) : null;
            var result = wait is null ? problem.ToResult() : http.CreateTooManyAttemptsResult(wait.Value);
            await result.ExecuteAsync(http);
        };
    }
}
