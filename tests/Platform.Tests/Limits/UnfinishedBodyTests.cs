using System.Net.WebSockets;

namespace Actors.Platform.Tests.Limits;

/// <summary>
/// Tests that request bodies and hub messages that never end cannot exhaust the API process's memory.
/// </summary>
[Collection(BodyBudgetCollection.Name)]
public sealed partial class UnfinishedBodyTests(BodyBudgetFixture server) : IAsyncLifetime
{
    private const int MiB = 1 << 20;

    private static readonly TimeSpan s_timeout = TimeSpan.FromMinutes(2);

    private readonly List<UnfinishedRequest> _requests = [];
    private readonly List<ClientWebSocket> _sockets = [];

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public ValueTask InitializeAsync() => ValueTask.CompletedTask;

    public async ValueTask DisposeAsync() => await CloseConnectionsAsync();

    [Theory]
    [InlineData("/pointage/?uuid={0}", 8 * MiB)]
    [InlineData("/pointage/?uuid={0}", 1_000)]
    [InlineData("/qrcode/fair/tally/{0}", null)]
    public async Task Sync_UnknownReader_IsRefusedBeforeTheBodyEnds(string path, int? declaredBytes)
    {
        await StartUnfinishedRequestAsync(
            string.Format(CultureInfo.InvariantCulture, path, Guid.NewGuid()),
            declaredBytes,
            10
        );

        Assert.Equal([HttpStatusCode.NotFound], await WaitForStatusesAsync(1));
    }

    [Fact]
    public async Task Sync_FromAnExpiredReader_IsRefusedBeforeTheBodyEnds()
    {
        var reader = await server.CreateReaderAsync(validityEnd: "2020-01-01T00:00:00Z");

        await StartUnfinishedRequestAsync($"/pointage/?uuid={reader}", 8 * MiB, 10);

        Assert.Equal([HttpStatusCode.Forbidden], await WaitForStatusesAsync(1));
    }

    [Theory]
    [InlineData("/api/print/claims", 3 * MiB, 10)]
    [InlineData("/api/print/printers", null, MiB)]
    public async Task Post_LargeBodyWithoutCredential_IsRefusedBeforeItEnds(string path, int? declared, int sent)
    {
        await StartUnfinishedRequestAsync(path, declared, sent);

        Assert.Equal([HttpStatusCode.RequestEntityTooLarge], await WaitForStatusesAsync(1));
    }

    [Theory]
    [InlineData(8 * MiB, 10)]
    [InlineData(null, 7 * MiB)]
    public async Task Sync_OneReaderOverItsMemoryLimit_IsRefusedWhileOthersAreServed(int? declaredBytes, int sentBytes)
    {
        var greedy = await server.CreateReaderAsync();
        var honest = await server.CreateReaderAsync();

        for (var i = 0; i < 12; i++)
        {
            await StartUnfinishedRequestAsync($"/pointage/?uuid={greedy}", declaredBytes, sentBytes);
        }

        AssertAllServiceUnavailable(await WaitForStatusesAsync(3));
        Assert.Equal(HttpStatusCode.OK, await SyncAsync(honest, 7 * MiB));

        await CloseConnectionsAsync();
        Assert.Equal(HttpStatusCode.OK, await SyncAsync(greedy, 7 * MiB));
    }

    [Fact]
    public async Task LargeRequests_OverTheTotalMemoryBudget_AreRefusedWhileScansStillWork()
    {
        var honest = await server.CreateReaderAsync();

        // Five callers each start eight requests of 8 MiB, which is within the limit of 64 MiB per caller. Together
        // they need 320 MiB, but the total budget is 256 MiB, so eight requests are rejected.
        for (var caller = 0; caller < 4; caller++)
        {
            var reader = await server.CreateReaderAsync();
            for (var i = 0; i < 8; i++)
            {
                await StartUnfinishedRequestAsync($"/pointage/?uuid={reader}", 8 * MiB, 32 << 10);
            }
        }

        for (var i = 0; i < 8; i++)
        {
            await StartUnfinishedRequestAsync("/api/notifications", 8 * MiB, 32 << 10, ApiFactory.AdminToken);
        }

        AssertAllServiceUnavailable(await WaitForStatusesAsync(8));
        Assert.Equal(HttpStatusCode.OK, await SyncAsync(honest, padding: 0));

        await CloseConnectionsAsync();
        Assert.Equal(HttpStatusCode.OK, await SyncAsync(honest, 7 * MiB));
    }

    [Fact]
    public async Task Hub_UnfinishedMessagesOverTheCallersMemoryLimit_CloseTheirConnections()
    {
        var reader = await server.CreateReaderAsync();
        var closings = new List<Task<string>>();

        for (var i = 0; i < 80; i++)
        {
            var socket = await ConnectAsync($"/hubs/readers?reader={reader}");
            await SendTextAsync(socket, """{"protocol":"json","version":1}""" + '\u001e');
            closings.Add(ReadErrorAsync(socket));
            await SendTextAsync(socket, new string(' ', 1_000_000));
        }

        var first = await Task.WhenAny(closings).WaitAsync(s_timeout, Cancellation);
        Assert.Contains("unavailable: ", await first, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Hub_CallsOverTheCallersMemoryLimit_AreRefused()
    {
        var reader = await server.CreateReaderAsync();
        var socket = await ConnectAsync($"/hubs/readers?reader={reader}");
        await SendTextAsync(socket, """{"protocol":"json","version":1}""" + '\u001e');
        for (var i = 0; i < 10; i++)
        {
            await StartUnfinishedRequestAsync($"/pointage/?uuid={reader}", 7 * MiB, 32 << 10);
        }

        // Nine requests hold 63 MiB of the reader's 64 MiB limit, and the tenth is rejected. The remaining 1 MiB is
        // enough to receive the hub message, but not to parse it.
        AssertAllServiceUnavailable(await WaitForStatusesAsync(1));
        var padding = new string('x', 300_000);
        var call = $$"""{"type":1,"invocationId":"1","target":"Sync","arguments":[{"events":7,"x":"{{padding}}"}]}""";

        await SendTextAsync(socket, call + '\u001e');

        Assert.Contains("unavailable: ", await ReadErrorAsync(socket), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("application/json", "[{},{\"data\":[", "0,", "0]}]")]
    [InlineData("text/csv", "data.name\nAda\n", ",,", "")]
    public async Task SaveCertificateBatch_WithAnOverlongRow_RefusesThatRow(
        string type,
        string start,
        string filler,
        string end
    )
    {
        using var staff = server.Api.CreateClient();
        using var body = TallyCampaign.CreateJsonContent(
            start + string.Concat(Enumerable.Repeat(filler, 2 * MiB)) + end,
            type
        );

        using var response = await staff.PostAsync(
            "/api/campaigns/fair/certificates/batch".ToUri(),
            body,
            Cancellation
        );

        var report = await response.ReadJsonAsync();
        Assert.True((bool)report["complete"]!);
        Assert.Contains("longer than", (string?)report["refused"]!.AsArray()[^1]!["reason"], StringComparison.Ordinal);
    }

    private static void AssertAllServiceUnavailable(List<HttpStatusCode> statuses) =>
        Assert.All(statuses, status => Assert.Equal(HttpStatusCode.ServiceUnavailable, status));

    private static async Task SendTextAsync(ClientWebSocket socket, string text)
    {
        try
        {
            await socket.SendAsync(
                Encoding.UTF8.GetBytes(text),
                WebSocketMessageType.Text,
                endOfMessage: true,
                Cancellation
            );
        }
        catch (WebSocketException)
        {
            // The API has closed the connection. ReadErrorAsync returns the reason.
        }
    }

    /// <summary>Returns the first message that reports an error, or an empty string if the socket closes.</summary>
    private static async Task<string> ReadErrorAsync(ClientWebSocket socket)
    {
        var buffer = new byte[4_096];
        while (true)
        {
            var received = await socket.ReceiveAsync(buffer, Cancellation);
            var text = Encoding.UTF8.GetString(buffer, 0, received.Count);
            if (
                received.MessageType == WebSocketMessageType.Close
                || text.Contains("\"error\"", StringComparison.Ordinal)
            )
            {
                return text;
            }
        }
    }

    private Task CloseConnectionsAsync()
    {
        _requests.ForEach(request => request.Dispose());
        _sockets.ForEach(socket => socket.Dispose());
        return server.WaitUntilBudgetIsFreeAsync();
    }

    private async Task<ClientWebSocket> ConnectAsync(string path)
    {
        var socket = new ClientWebSocket();
        _sockets.Add(socket);
        await socket.ConnectAsync(new Uri($"ws://{server.Api.BaseAddress.Authority}{path}"), Cancellation);
        return socket;
    }

    private async Task StartUnfinishedRequestAsync(
        string path,
        int? declaredBytes,
        int sentBytes,
        string? token = null
    ) =>
        _requests.Add(
            await UnfinishedRequest.StartAsync(new Uri(server.Api.BaseAddress, path), declaredBytes, sentBytes, token)
        );

    private async Task<List<HttpStatusCode>> WaitForStatusesAsync(int count) =>
        await Task.WhenEach(_requests.Select(request => request.ResponseStatus))
            .Take(count)
            .Select((Task<HttpStatusCode> response, CancellationToken _) => new ValueTask<HttpStatusCode>(response))
            .ToListAsync(Cancellation)
            .AsTask()
            .WaitAsync(s_timeout, Cancellation);

    private async Task<HttpStatusCode> SyncAsync(string reader, int padding)
    {
        using var page = server.Api.CreateClient(admin: false);
        using var body = TallyCampaign.CreateJsonContent(new string(' ', padding) + """{"events":[]}""");
        using var response = await page.PostAsync($"/pointage/?uuid={reader}".ToUri(), body, Cancellation);
        return response.StatusCode;
    }
}
