using Microsoft.AspNetCore.SignalR;

namespace Actors.Tallying.Tests.Api;

/// <summary>A hub client that simulates a reader page.</summary>
internal sealed class ReaderPage : IAsyncDisposable
{
    private readonly HubClient _hub;
    private readonly List<HubEvent> _bufferedPushes = [];

    private ReaderPage(HubClient hub) => _hub = hub;

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    /// <summary>Connects to the readers' hub and waits until the connection is subscribed to live updates.</summary>
    public static async Task<ReaderPage> ConnectAsync(TallyApi api, string reader, int? protocol = null)
    {
        var query = protocol is null ? $"reader={reader}" : $"reader={reader}&protocol={protocol}";
        var page = new ReaderPage(
            await HubClient.ConnectAsync(
                new Uri($"http://localhost/hubs/readers?{query}"),
                Cancellation,
                api.Server.CreateWebSocketClient().ConnectAsync
            )
        );

        // OnConnectedAsync subscribes the page to live updates. SignalR handles calls only after that method has
        // finished, so a dummy call waits for the subscription.
        await page.CallHubMethodAsync("NoSuchMethod", new { });
        return page;
    }

    /// <summary>Invokes a hub method and returns its result or its error message.</summary>
    public async Task<(JsonNode? Result, string? Error)> CallHubMethodAsync(string method, object argument)
    {
        try
        {
            return (ToJsonNode(await _hub.InvokeAsync(method, Cancellation, argument)), null);
        }
        catch (HubException exception)
        {
            return (null, exception.Message);
        }
    }

    /// <summary>Returns the next push for the given method. Other pushes are buffered for later calls.</summary>
    public async Task<JsonNode> WaitForPushAsync(string method)
    {
        if (_bufferedPushes.Find(push => push.Method == method) is { } buffered)
        {
            _bufferedPushes.Remove(buffered);
            return ToJsonNode(buffered.Argument)!;
        }

        while (true)
        {
            var push = await _hub.Events.ReadAsync(Cancellation).AsTask().WaitAsync(Poll.Timeout, Cancellation);
            if (push.Method == method)
            {
                return ToJsonNode(push.Argument)!;
            }

            _bufferedPushes.Add(push);
        }
    }

    public ValueTask DisposeAsync() => _hub.DisposeAsync();

    private static JsonNode? ToJsonNode(JsonElement value) =>
        value.ValueKind is JsonValueKind.Undefined ? null : JsonNode.Parse(value.GetRawText());
}
