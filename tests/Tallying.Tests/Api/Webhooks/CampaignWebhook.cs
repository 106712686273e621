namespace Actors.Tallying.Tests.Api;

/// <summary>A webhook that is limited to one campaign, and its receiver.</summary>
internal sealed class CampaignWebhook(HttpClient client, WebhookReceiver receiver, string id) : IAsyncDisposable
{
    private const string Prefix = "tally.";

    /// <param name="types">The event types without their prefix.</param>
    public static async Task<CampaignWebhook> CreateAsync(HttpClient client, string campaign, params string[] types)
    {
        var receiver = await WebhookReceiver.StartAsync();
        string[] campaigns = [campaign];
        var hook = new
        {
            name = campaign,
            url = receiver.Url,
            email = "it@example.org",
            events = types.Select(type => Prefix + type),
            campaigns,
        };
        using var response = await client.PostAsJsonAsync("/api/webhooks", hook, TestContext.Current.CancellationToken);
        var body = await response.ReadJsonAsync();
        Assert.True(response.IsSuccessStatusCode, body.ToJsonString());
        return new(client, receiver, (string)body["id"]!);
    }

    /// <summary>Returns the type without its prefix, the actor, the operation if any, and the number of items.</summary>
    public static string Describe(ReceivedWebhook received)
    {
        var data = received.Data;
        string?[] parts = [received.Type[Prefix.Length..], (string?)data["actor"], (string?)data["via"]];
        return $"{string.Join(' ', parts.OfType<string>())} {data["items"]!.AsArray().Count}";
    }

    /// <summary>Returns a member of an event's only item.</summary>
    public static string? GetMember(ReceivedWebhook received, string name) =>
        (string?)Assert.Single(received.Data["items"]!.AsArray())![name];

    public Task<ReceivedWebhook> ReceiveAsync() => receiver.WaitForNextWebhookAsync();

    /// <summary>Asserts what arrives next, in the form of <see cref="Describe"/>.</summary>
    public async Task<List<ReceivedWebhook>> ExpectAsync(params string[] expected)
    {
        List<ReceivedWebhook> received = [];
        foreach (var description in expected)
        {
            received.Add(await ReceiveAsync());
            Assert.Equal(description, Describe(received[^1]));
        }

        return received;
    }

    public async ValueTask DisposeAsync()
    {
        using var response = await client.DeleteAsync($"/api/webhooks/{id}".ToUri(), CancellationToken.None);
        await receiver.DisposeAsync();
    }
}
