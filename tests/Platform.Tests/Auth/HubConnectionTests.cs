using System.Net.WebSockets;
using Microsoft.AspNetCore.Http.Connections;
using Microsoft.AspNetCore.SignalR;
using Microsoft.AspNetCore.SignalR.Client;

namespace Actors.Platform.Tests.Auth;

/// <summary>Tests what all hubs share: who may use a connection, and what one more connection costs.</summary>
[Collection(ExpiryCollection.Name)]
public sealed class HubConnectionTests(AdjustableClockApi api) : IDisposable
{
    private const string Console = "/_blazor";
    private const string Meetings = "/hubs/meetings";
    private const string Notifications = "/hubs/notifications";
    private const string Readers = "/hubs/readers";
    private const string Terminals = "/hubs/terminals";
    private const int MaxConnections = 200;

    private readonly HttpClient _admin = api.CreateClientWithToken();
    private readonly List<WebSocket> _sockets = [];

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public void Dispose()
    {
        _sockets.ForEach(socket => socket.Dispose());
        _admin.Dispose();
    }

    [Theory]
    [InlineData(Console, Console, 1)]
    [InlineData(Meetings, Meetings, 1)]
    [InlineData(Notifications, Notifications, 1)]
    [InlineData(Notifications, Notifications, 0)]
    [InlineData(Readers, Readers, 1)]
    [InlineData(Terminals, Terminals, 1)]
    [InlineData(Console, Meetings, 1)]
    [InlineData(Notifications, Meetings, 1)]
    [InlineData(Terminals, Console, 1)]
    public async Task Connection_UsedWithAnotherCredential_IsNotFound(string hub, string intrudersHub, int version)
    {
        var owner = await CreateCallerAsync(hub);
        var intruder = await CreateCallerAsync(intrudersHub);
        var negotiation = await SendAsync(owner, HttpMethod.Post, $"negotiateVersion={version}", "/negotiate");
        var id = (string)JsonNode.Parse(negotiation.Body)![version == 0 ? "connectionId" : "connectionToken"]!;
        Assert.Equal(HttpStatusCode.OK, (await SendAsync(owner, HttpMethod.Get, $"id={id}")).Status);
        await SendAsync(owner, HttpMethod.Post, $"id={id}", body: owner.Handshake);

        foreach (var query in (string[])[$"id={id}", $"ID={id}", $"id={id.Split('.')[0]}"])
        {
            foreach (var method in (HttpMethod[])[HttpMethod.Post, HttpMethod.Get, HttpMethod.Delete])
            {
                Assert.Equal(HttpStatusCode.NotFound, (await SendAsync(intruder, method, query)).Status);
            }

            var stream = await SendAsync(intruder, HttpMethod.Get, query, accept: "text/event-stream");
            Assert.Equal(HttpStatusCode.NotFound, stream.Status);
        }

        Assert.StartsWith("{}", (await SendAsync(owner, HttpMethod.Get, $"id={id}")).Body, StringComparison.Ordinal);
        await SendAsync(owner, HttpMethod.Delete, $"id={id}");
    }

    [Theory]
    [InlineData(HttpTransportType.LongPolling)]
    [InlineData(HttpTransportType.ServerSentEvents)]
    public async Task StockClient_WithANewTokenForEachRequest_KeepsItsConnection(HttpTransportType transport)
    {
        var user = $"user-{Guid.NewGuid():N}";
        await using var hub = new HubConnectionBuilder()
            .WithUrl($"http://localhost{Notifications}", transport, options =>
                options.HttpMessageHandlerFactory = _ => new RenewingHandler(RenewAsync)
                {
                    InnerHandler = api.Server.CreateHandler(),
                }
            )
            .Build();

        await hub.StartAsync(Cancellation);

        var answer = await Assert.ThrowsAsync<HubException>(() => hub.InvokeAsync("Acknowledge", "", Cancellation));
        Assert.StartsWith("notification_unknown: ", answer.Message, StringComparison.Ordinal);

        async Task<string> RenewAsync()
        {
            // Tokens that expire in the same second are equal.
            api.AdvanceClock(TimeSpan.FromSeconds(1));
            return (string)(await PostAsync($"/api/users/{user}/tokens", new { }))["token"]!;
        }
    }

    [Theory]
    [InlineData(Console)]
    [InlineData(Notifications)]
    [InlineData(Readers)]
    public async Task Connections_OverTheLimitOfOneCredential_AreRefusedUntilOneCloses(string hub)
    {
        var caller = await CreateCallerAsync(hub);
        for (var i = 0; i < MaxConnections; i++)
        {
            Assert.Null(await ConnectAndGetErrorAsync(caller));
        }

        Assert.StartsWith("unavailable: ", await ConnectAndGetErrorAsync(caller), StringComparison.Ordinal);
        Assert.Null(await ConnectAndGetErrorAsync(await CreateCallerAsync(hub)));
        await _sockets[0].CloseOutputAsync(WebSocketCloseStatus.NormalClosure, statusDescription: null, Cancellation);
        await Eventually.TrueAsync(async () => await ConnectAndGetErrorAsync(caller) is null);
    }

    [Theory]
    [InlineData(Notifications, "Unread")]
    [InlineData(Readers, "Counters")]
    public async Task NewConnection_ReceivesTheState_WhichIsNotSentToTheOthers(string hub, string state)
    {
        var caller = await CreateCallerAsync(hub);
        await using var first = await ConnectAndWaitForAsync(caller, state);

        for (var i = 0; i < 20; i++)
        {
            await (await ConnectAndWaitForAsync(caller, state)).DisposeAsync();
        }

        // The first state is repeated if the periodic renewal runs while the first page subscribes.
        await Assert.ThrowsAsync<HubException>(() => first.InvokeAsync("NoSuchMethod", Cancellation));
        Assert.InRange(first.Events.Count, 0, 2);
    }

    private async Task<HubCaller> CreateCallerAsync(string hub)
    {
        var name = $"n{Guid.NewGuid():N}";
        switch (hub)
        {
            case Console:
                return new(hub, Query: "", await SessionTests.SignInAsync(api));
            case Meetings:
                return new(hub, $"guid={Guid.NewGuid()}");
            case Notifications:
                var user = await PostAsync($"/api/users/{name}/tokens", new { });
                return new(hub, $"access_token={user["token"]}");
            case Terminals:
                var terminal = await PostAsync("/api/print/terminals", new { name });
                return new(hub, $"access_token={terminal["token"]}");
            default:
                (await _admin.PutAsJsonAsync($"/api/campaigns/{name}", new { name }, Cancellation)).Dispose();
                var reader = await PostAsync($"/qrcode/{name}/save-reader", new { name, enable_tallying = true });
                return new(hub, $"reader={reader["data"]!["uuid"]}");
        }
    }

    private async Task<JsonNode> PostAsync(string path, object body)
    {
        using var response = await _admin.PostAsJsonAsync(path, body, Cancellation);
        return await response.EnsureSuccessStatusCode().ReadJsonAsync();
    }

    private async Task<(HttpStatusCode Status, string Body)> SendAsync(
        HubCaller caller,
        HttpMethod method,
        string query,
        string path = "",
        string body = "",
        string accept = "*/*"
    )
    {
        using var client = new HttpClient(api.Server.CreateHandler());
        using var request = new HttpRequestMessage(method, $"http://localhost{caller.Hub}{path}?{query}&{caller.Query}")
        {
            Content = method == HttpMethod.Post ? new StringContent(body) : null,
            Headers =
            {
                { "Accept", accept },
                { "Origin", "http://localhost" },
                { "Cookie", caller.Cookie },
            },
        };
        using var response = await client.SendAsync(request, Cancellation);
        return (response.StatusCode, await response.Content.ReadAsStringAsync(Cancellation));
    }

    /// <summary>Opens a WebSocket that lasts until the test ends. Returns its handshake's error, or null.</summary>
    private async Task<string?> ConnectAndGetErrorAsync(HubCaller caller)
    {
        var client = api.Server.CreateWebSocketClient();
        client.ConfigureRequest = request =>
        {
            request.Headers.Cookie = caller.Cookie;
            request.Headers.Origin = "http://localhost";
        };
        var socket = await client.ConnectAsync(caller.Address, Cancellation);
        _sockets.Add(socket);
        await socket.SendAsync(Encoding.UTF8.GetBytes(caller.Handshake), WebSocketMessageType.Text, true, Cancellation);
        var buffer = new byte[4_096];
        var received = await socket.ReceiveAsync(buffer, Cancellation);
        return (string?)JsonNode.Parse(Encoding.UTF8.GetString(buffer, 0, received.Count).Split('\u001e')[0])!["error"];
    }

    private async Task<HubClient> ConnectAndWaitForAsync(HubCaller caller, string method)
    {
        var connect = api.Server.CreateWebSocketClient().ConnectAsync;
        var page = await HubClient.ConnectAsync(caller.Address, Cancellation, connect);
        var first = await page.Events.ReadAsync(Cancellation).AsTask().WaitAsync(Poll.Timeout, Cancellation);
        Assert.Equal(method, first.Method);
        return page;
    }

    private sealed record HubCaller(string Hub, string Query, string Cookie = "unused=1")
    {
        public Uri Address => new($"http://localhost{Hub}?{Query}");

        public string Handshake =>
            $$"""{"protocol":"{{(Hub == Console ? "blazorpack" : "json")}}","version":1}""" + '\u001e';
    }

    private sealed class RenewingHandler(Func<Task<string>> createToken) : DelegatingHandler
    {
        protected override async Task<HttpResponseMessage> SendAsync(
            HttpRequestMessage request,
            CancellationToken cancellationToken
        )
        {
            request.Headers.Authorization = new("Bearer", await createToken());
            return await base.SendAsync(request, cancellationToken);
        }
    }
}
