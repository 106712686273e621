namespace Actors.ApiKit;

/// <summary>A reader client that keeps its acknowledged scans and can send them again, as the page does.</summary>
/// <param name="client">A client with the admin token.</param>
public sealed class RecoveringReader(HttpClient client, string uuid)
{
    private const string Campaign = "/api/campaigns/fair";

    /// <summary>The receipt for the next sync.</summary>
    public string Receipt { get; set; } = "";

    /// <summary>The acknowledged scans, with their stored times and answers.</summary>
    public IList<JsonObject> Scans { get; } = [];

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public static async Task<string> CreateCampaignWithTicketAsync(HttpClient client)
    {
        using var created = await client.PutAsJsonAsync(Campaign.ToUri(), new { name = "Fair" }, Cancellation);
        created.EnsureSuccessStatusCode();
        var ticket = await PostAsync(client, "/qrcode/fair/save-certificate/", new { data = new { name = "Ada" } });
        return (string)ticket["uuid"]!;
    }

    public static async Task<RecoveringReader> CreateAsync(HttpClient client, string name)
    {
        var reader = await PostAsync(client, "/qrcode/fair/save-reader/", new { name, enable_tallying = true });
        return new RecoveringReader(client, (string)reader["uuid"]!);
    }

    public async Task<JsonNode> SyncAsync()
    {
        var data = await PostAsync(new { protocol = 2, receipt = Receipt });
        Receipt = (string?)data["receipt"] ?? Receipt;
        return data;
    }

    public Task WaitForReceiptAsync() =>
        Poll.UntilAsync(
            async () =>
                await SyncAsync() is var data && data["receipt"] is not null && data["events"]!.AsArray().Count > 0,
            Cancellation
        );

    /// <summary>Asks whether a ticket may enter, and returns the answer.</summary>
    public async Task<string> AskAsync(string certificate)
    {
        var scan = new JsonObject
        {
            ["certificate"] = certificate,
            ["event"] = Guid.NewGuid().ToString(),
            ["timestamp"] = TallyCampaign.UnixSecondsNow,
            ["answer"] = "ask",
        };
        var outcome = await UploadAsync(scan, resent: false);
        scan["timestamp"] = (double)outcome["timestamp"]!;
        scan["answer"] = (string)outcome["answer"]!;
        Scans.Add(scan);
        return (string)outcome["answer"]!;
    }

    public async Task ResendAsync()
    {
        foreach (var scan in Scans)
        {
            await UploadAsync(scan, resent: true);
        }
    }

    /// <summary>Asserts that this reader's only scan is back with its time, and makes a later entry a conflict.</summary>
    public async Task AssertRecoveredWithConflictAsync()
    {
        var scan = Assert.Single(Scans);
        var log = (await SyncAsync())["events"]!.AsArray();
        var row = Assert.Single(log, logged => (string?)logged!["event"] == (string?)scan["event"]);
        Assert.Equal((double)scan["timestamp"]!, (double)row!["timestamp"]!, tolerance: 0.00001);
        Assert.Equal("admitted", (string?)row["answer"]);

        JsonArray conflicts = [];
        await Poll.UntilAsync(
            async () =>
            {
                var page = await client.GetFromJsonAsync<JsonNode>($"{Campaign}/conflicts".ToUri(), Cancellation);
                conflicts = page!["items"]!.AsArray();
                return conflicts.Count > 0;
            },
            Cancellation
        );
        Assert.Equal((string?)scan["event"], (string?)Assert.Single(conflicts)!["firstEventId"]);
    }

    private async Task<JsonNode> UploadAsync(JsonObject scan, bool resent)
    {
        JsonNode? outcome = null;
        await Poll.UntilAsync(
            async () =>
            {
                var data = await PostAsync(
                    new
                    {
                        protocol = 2,
                        resent,
                        events = new[] { scan },
                    }
                );
                outcome = data["outcomes"]![(string)scan["event"]!];
                return (string?)outcome!["outcome"] != "unconfirmed";
            },
            Cancellation
        );
        return outcome!;
    }

    private Task<JsonNode> PostAsync(object body) => PostAsync(client, $"/pointage/?uuid={uuid}", body);

    private static async Task<JsonNode> PostAsync(HttpClient client, string path, object body) =>
        await TallyCampaign.ReadDataAsync(await client.PostAsJsonAsync(path.ToUri(), body, Cancellation));
}
