using System.Net.WebSockets;
using Microsoft.AspNetCore.Http.Connections;
using Microsoft.AspNetCore.Http.Connections.Client;
using Microsoft.AspNetCore.SignalR.Client;

namespace Actors.Meetings.Tests.Api;

/// <summary>Connects clients that negotiate. All hubs share this behaviour.</summary>
[Collection(MeetingCollection.Name)]
public sealed class NegotiationTests(MeetingApi api)
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData(HttpTransportType.WebSockets)]
    [InlineData(HttpTransportType.ServerSentEvents)]
    [InlineData(HttpTransportType.LongPolling)]
    public async Task Client_WithEachTransport_ReceivesPushes(HttpTransportType transport)
    {
        using var created = await api.PostMeetingAsync(
            new { name = "Call", idempotent_id = MeetingApi.NewIdempotentId() }
        );
        var guid = (await created.ReadJsonAsync())["data"]!["guid"];
        var state = new TaskCompletionSource<JsonNode>(TaskCreationOptions.RunContinuationsAsynchronously);
        await using var hub = new HubConnectionBuilder()
            .WithUrl(new Uri(api.Server.BaseAddress, $"/hubs/meetings?guid={guid}"), transport, options =>
                options.WebSocketFactory = ConnectToAnotherProcessAsync
            )
            .Build();
        hub.On<JsonNode>("State", push => state.TrySetResult(push));

        await hub.StartAsync(Cancellation);

        Assert.False((bool)(await state.Task.WaitAsync(Poll.Timeout, Cancellation))["running"]!);
    }

    /// <summary>Sends a connection token that this process does not know, as after a load balancer's choice.</summary>
    private static async ValueTask<WebSocket> ConnectToAnotherProcessAsync(
        WebSocketConnectionContext context,
        CancellationToken cancellationToken
    )
    {
        Assert.Contains("&id=", context.Uri.Query, StringComparison.Ordinal);
        var socket = new ClientWebSocket();
        await socket.ConnectAsync(new Uri($"{context.Uri}other"), cancellationToken);
        return socket;
    }
}
