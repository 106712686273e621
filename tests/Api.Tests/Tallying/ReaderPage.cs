using Microsoft.AspNetCore.SignalR;

namespace Actors.Api.Tests.Tallying;

/// <summary>A hub client that simulates a reader page.</summary>
internal sealed class ReaderPage : IAsyncDisposable
{
    private readonly HubClient _hub;
    private readonly List<HubEvent> _buffered = [];

    private ReaderPage(HubClient hub) => _hub = hub;

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    /// <summary>Connects to the readers' hub and waits until the connection is subscribed to live updates.</summary>
    public static async Task<ReaderPage> ConnectAsync(TallyApi api, string reader)
    {
        var page = new ReaderPage(
            await HubClient.ConnectAsync(
                new Uri($"http://localhost/hubs/readers?reader={reader}"),
                Cancel,
                api.Server.CreateWebSocketClient().ConnectAsync
            )
        );

        // OnConnectedAsync subscribes the page to live updates. SignalR handles calls only after that method has
        // finished, so a dummy call waits for the subscription.
        await page.CallAsync("NoSuchMethod", new { });
        return page;
    }

    /// <summary>Invokes a hub method and returns its result or its error message.</summary>
    public async Task<(JsonNode? Result, string? Error)> CallAsync(string method, object argument)
    {
        try
        {
            return (ToNode(await _hub.InvokeAsync(method, Cancel, argument)), null);
        }
        catch (HubException exception)
        {
            return (null, exception.Message);
        }
    }

    /// <summary>Returns the next push for the given method. Other pushes are buffered for later calls.</summary>
    public async Task<JsonNode> WaitForPushAsync(string method)
    {
        if (_buffered.Find(push => push.Method == method) is { } buffered)
        {
            _buffered.Remove(buffered);
            return ToNode(buffered.Argument)!;
        }

        while (true)
        {
            var push = await _hub.Events.ReadAsync(Cancel).AsTask().WaitAsync(Poll.Timeout, Cancel);
            if (push.Method == method)
            {
                return ToNode(push.Argument)!;
            }

            _buffered.Add(push);
        }
    }

    public ValueTask DisposeAsync() => _hub.DisposeAsync();

    private static JsonNode? ToNode(JsonElement value) =>
        value.ValueKind is JsonValueKind.Undefined ? null : JsonNode.Parse(value.GetRawText());
}
