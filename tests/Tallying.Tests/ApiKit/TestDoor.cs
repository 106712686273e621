namespace Actors.ApiKit;

/// <summary>A reader that scans in both directions, and synchronises over HTTP with protocol 2.</summary>
internal sealed class TestDoor(TallyCampaign campaign, string reader)
{
    public string Reader => reader;

    public static async Task<TestDoor> CreateAsync(
        TallyCampaign campaign,
        string zone = "main",
        bool supervisor = false
    )
    {
        var settings = new
        {
            enable_tallying = true,
            direction = "both",
            zone,
            supervisor,
        };
        return new TestDoor(campaign, await campaign.NewReaderAsync(settings));
    }

    /// <summary>Uploads events, and returns their outcomes by event ID.</summary>
    /// <remarks>The upload is marked as incomplete, so that older events can follow and keep their times.</remarks>
    public async Task<JsonNode> UploadAsync(IEnumerable<DoorEvent> events)
    {
        var body = new
        {
            protocol = 2,
            events,
            limit = 1,
            more = true,
        };
        return (await campaign.SyncAsync(reader, body))["outcomes"]!;
    }

    /// <summary>Uploads one event, and returns its outcome.</summary>
    public async Task<JsonNode> SendAsync(DoorEvent scan) => (await UploadAsync([scan]))[scan.Event]!;

    /// <summary>Asks the API to decide an entry, and returns the answer.</summary>
    public async Task<string?> AskAsync(string certificate) =>
        (string?)(await SendAsync(new DoorEvent(certificate, "ask")))["answer"];

    /// <summary>Lists the campaign's events as the current page receives them.</summary>
    public Task<List<JsonNode>> ListAsync() => ListAsync(new { protocol = 2 });

    /// <summary>Lists the campaign's events with the given sync request.</summary>
    public async Task<List<JsonNode>> ListAsync(object request) =>
        [.. (await campaign.SyncAsync(reader, request))["events"]!.AsArray().Select(logged => logged!)];

    public async Task<JsonNode> GetAsync(string route)
    {
        var uri = $"/pointage/{route}?uuid={reader}".ToUri();
        return (await campaign.AnonymousClient.GetFromJsonAsync<JsonNode>(uri, TestContext.Current.CancellationToken))!;
    }
}
