using Microsoft.AspNetCore.Http.Features;

namespace Actors.Api.Tallying.Doors;

/// <summary>
/// The SignalR hub for online reader pages. It accepts scans and pushes the scans of other readers. It stores no state
/// of its own: the grains and the scan log are the source of truth.
/// </summary>
internal sealed class ReadersHub(
    TallySync sync,
    PushGroups groups,
    IGrainFactory grains,
    ReaderConfiguration configurations,
    TimeProvider time
) : Microsoft.AspNetCore.SignalR.Hub
{
    private ConnectedPage Page => (ConnectedPage)Context.Items[typeof(ReadersHub)]!;

    internal static void Map(IEndpointRouteBuilder app) =>
        app.MapLimitedHub<ReadersHub>("/hubs/readers", http => $"{GetReaderId(http)}").Add(RejectInvalidReaders);

    public override async Task OnConnectedAsync()
    {
        var query = Context.GetHttpContext()!.Request.Query;
        var id = GetReaderId(Context.GetHttpContext()!);
        var dialect = int.TryParse(query["protocol"].ToString(), CultureInfo.InvariantCulture, out var protocol)
            ? SyncDialect.ForProtocol(protocol)
            : Protocol1Dialect.Instance;
        Context.Items[typeof(ReadersHub)] = new ConnectedPage(id, dialect);
        await groups.SubscribeAsync(
            Context.Features.GetRequiredFeature<HubConnectionContext>(),
            grains.GetReaderGrain(id),
            new ReaderPushes(id, dialect, grains, configurations, time)
        );
    }

    public override Task OnDisconnectedAsync(Exception? exception) => groups.UnsubscribeAsync(Context.ConnectionId);

    /// <summary>
    /// Records one scan and returns its outcome. The argument is an event of a sync request, with the optional
    /// properties <c>now</c> and <c>more</c>.
    /// </summary>
    public async Task<JsonElement> Scan(JsonElement scan)
    {
        if (!SyncRequestParser.TryParseScan(scan, out var request, out var error))
        {
            throw HubProblems.CreateException(Problem.Invalid, Verbatim(error));
        }

        var result = (await RunAsync(request)).Outcome.Results[0];
        return BuildJsonObject(json =>
        {
            SyncResponseWriter.WriteOutcome(json, result, request.Dialect.WithProtocol(Page.Dialect.Protocol));
            SyncResponseWriter.WriteFirstScan(json, result.First, Page.Reader);
        });
    }

    /// <summary>
    /// Records a batch of scans. Returns their outcomes and the scan log events after <c>cursor</c>. The argument is
    /// <c>{events,cursor,now?,limit?,more?,resent?,receipt?}</c>.
    /// </summary>
    public async Task<JsonElement> Sync(JsonElement body)
    {
        if (!SyncRequestParser.TryParse(body, out var request, out var error))
        {
            throw HubProblems.CreateException(Problem.Invalid, Verbatim(error));
        }

        request = request with { Dialect = request.Dialect.WithProtocol(Page.Dialect.Protocol) };
        var reply = await RunAsync(request);

        // The hub always returns an opaque cursor, even if it was given a number.
        var dialect = SyncDialect.ForProtocol(request.Dialect.Protocol);
        var recipient = SyncRecipient.Create(Page.Reader, dialect, reply.Outcome);
        return BuildJsonObject(json => SyncResponseWriter.WriteProperties(json, reply, recipient, "cursor"));
    }

    private async Task<SyncReply> RunAsync(SyncRequest request)
    {
        var reply = await sync.RunAsync(
            Page.Reader,
            request,
            Context.GetHttpContext()!,
            TimeSpan.Zero,
            Context.ConnectionAborted
        );
        if (TallyProblems.FromStatus(reply.Outcome.Status) is { } problem)
        {
            throw HubProblems.CreateException(problem);
        }

        return reply;
    }

    /// <summary>Returns the reader that <see cref="RejectInvalidReaders"/> has validated.</summary>
    private static Guid GetReaderId(HttpContext http) => Guid.Parse(http.Request.Query["reader"]!);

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
                BodyLease.ChargeToDevice(http, reader!.Id);
                HubCredentialFilter.SetCredential(http, new ReaderCredential(reader.Id));
                await next(http);
                return;
            }

            var wait =
                problem == TallyProblems.ReaderUnknown
                    ? await http.CountFailedAttemptAsync(TallyGuesses.Readers)
                    : null;
            var result = wait is null ? problem.ToResult() : http.CreateTooManyAttemptsResult(wait.Value);
            await result.ExecuteAsync(http);
        };
    }

    /// <param name="Dialect">The protocol that the hub URL announced.</param>
    private sealed record ConnectedPage(Guid Reader, SyncDialect Dialect);
}
