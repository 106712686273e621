namespace Actors.Deploy.Tests.Upgrades;

/// <summary>An event whose doors open before an upgrade and keep scanning after it.</summary>
internal sealed class RunningEvent(JsonClient admin, WebhookReceiver webhooks)
{
    private const string CampaignPath = "/api/campaigns/fair";
    private const int AttendeeCount = 3_000;
    private const int ArrivedCount = 2_000;
    private const int LeftCount = 300;
    private const int DuplicateCount = 100;
    private const int PageSize = 100;

    private static readonly string[] s_names = ["Müller;Jürgen", "O'Brien;Zoé", "Иванов;Олег", "Nguyen;Li"];
    private static readonly string[] s_webhookEvents = ["tally.first_entry"];

    private readonly Guid _entrance = Guid.NewGuid();
    private readonly Guid _exit = Guid.NewGuid();
    private string[] _tickets = [];
    private List<string> _log = [];
    private string _readerCursor = "";
    private string _webhookSecret = "";
    private string _qrCode = "";

    private string LeftTicket => _tickets[0];

    private string InsideTicket => _tickets[ArrivedCount - 1];

    private string UnusedTicket => _tickets[ArrivedCount];

    private string RevokedTicket => _tickets[^1];

    public async Task BeginAsync()
    {
        await admin.PutAsync(CampaignPath, new { name = "Foire d'été", capacity = AttendeeCount });
        await ImportAttendeesAsync();
        _tickets = await ListTicketsAsync();
        Assert.Equal(AttendeeCount, _tickets.Length);
        await AddReaderAsync(_entrance, "entry");
        await AddReaderAsync(_exit, "exit");

        await ScanAsync(_entrance, "seen", "first", _tickets[..ArrivedCount]);
        await ScanAsync(_entrance, "seen", "duplicate", _tickets[..DuplicateCount]);
        await ScanAsync(_exit, "exit", "left", _tickets[..LeftCount]);
        await admin.PostAsync($"{CampaignPath}/certificates/{RevokedTicket}/revoke");

        var webhook = await admin.PostAsync(
            "/api/webhooks",
            new
            {
                name = "CRM",
                url = webhooks.Url,
                events = s_webhookEvents,
                email = "it@example.org",
            }
        );
        _webhookSecret = (string)webhook["secret"]!;
        _qrCode = await ReadQrCodeAsync();
        _log = await ReadLogAsync();
        Assert.Equal(ArrivedCount + DuplicateCount + LeftCount, _log.Count);
        Assert.Equal(_log.Count, (await FollowLogAsync()).Count);
    }

    public async Task ContinueAsync()
    {
        Assert.Equal(_log, await ReadLogAsync());
        Assert.Equal(_qrCode, await ReadQrCodeAsync());
        await WaitForCountsAsync(came: ArrivedCount, inside: ArrivedCount - LeftCount);

        await ScanAsync(_entrance, "seen", "first", UnusedTicket);
        var webhook = await webhooks.WaitForNextWebhookAsync();
        Assert.Contains(UnusedTicket, webhook.Body, StringComparison.Ordinal);
        Assert.True(webhook.IsSignedWith(_webhookSecret));

        await ScanAsync(_entrance, "seen", "first", LeftTicket);
        await ScanAsync(_entrance, "seen", "duplicate", InsideTicket);
        await ScanAsync(_entrance, "seen", "revoked", RevokedTicket);
        Assert.Equal([UnusedTicket, LeftTicket, InsideTicket, RevokedTicket], await FollowLogAsync());
        await WaitForCountsAsync(came: ArrivedCount + 1, inside: ArrivedCount - LeftCount + 2);

        // The same file must match the attendees that the old version created.
        await ImportAttendeesAsync();
        Assert.Equal(_tickets, await ListTicketsAsync());
    }

    private async Task ImportAttendeesAsync()
    {
        var rows = Enumerable
            .Range(0, AttendeeCount)
            .Select(number => $"{s_names[number % s_names.Length]};guest{number}@example.org");
        using var file = new StringContent(string.Join('\n', rows.Prepend("Nom;Prénom;E-mail")));
        await admin.PostAsync($"{CampaignPath}/import", file);
    }

    private async Task<string[]> ListTicketsAsync()
    {
        var tickets = new List<string>();
        JsonArray items;
        do
        {
            var page = await admin.GetAsync($"{CampaignPath}/certificates?limit={PageSize}&offset={tickets.Count}");
            items = page["items"]!.AsArray();
            tickets.AddRange(items.Select(item => (string)item!["uuid"]!));
        } while (items.Count > 0);

        return [.. tickets.Order(StringComparer.Ordinal)];
    }

    private Task<JsonNode> AddReaderAsync(Guid reader, string direction) =>
        admin.PostAsync($"/qrcode/fair/save-reader/{reader}", new { direction, enable_tallying = true });

    private async Task ScanAsync(Guid reader, string type, string expectedOutcome, params string[] tickets)
    {
        foreach (var batch in tickets.Chunk(PageSize))
        {
            var timestamp = TimeProvider.System.GetUtcNow().ToUnixTimeMilliseconds() / 1000.0;
            var events = Array.ConvertAll(batch, certificate => new
            {
                certificate,
                @event = Guid.NewGuid(),
                type,
                timestamp,
            });
            var response = await admin.PostAsync(
                $"/pointage/?uuid={reader}",
                new
                {
                    events,
                    since = "",
                    limit = 1,
                }
            );
            var outcomes = response["data"]!["outcomes"]!;
            Assert.All(events, scan => Assert.Equal(expectedOutcome, (string?)outcomes[$"{scan.@event}"]!["outcome"]));
        }
    }

    /// <summary>Returns what an attendee may have printed or bookmarked, and the keys that verify it.</summary>
    private async Task<string> ReadQrCodeAsync()
    {
        var ticket = (await admin.GetAsync($"/qrcode/fair/get-certificate/{UnusedTicket}"))["data"]!;
        var key = (await admin.GetAsync($"{CampaignPath}/keys"))["keys"]![0]!;
        JsonNode?[] parts = [ticket["qrcode_text"], ticket["qrcode_url"], ticket["code"], key["kid"], key["x"]];
        return string.Join('\n', parts.Select(part => part!.GetValue<string>()));
    }

    private async Task<List<string>> ReadLogAsync()
    {
        string[] fields = ["eventId", "certificateId", "readerId", "readerTime", "receivedTime", "type", "outcome"];
        var log = new List<string>();
        var page = await admin.GetAsync($"{CampaignPath}/events");
        while (page["events"] is JsonArray { Count: > 0 } rows)
        {
            log.AddRange(rows.Select(row => string.Join(' ', fields.Select(field => row![field]))));
            page = await admin.GetAsync($"{CampaignPath}/events?cursor={page["cursor"]}");
        }

        return log;
    }

    /// <summary>Synchronises as a phone does, and returns the tickets that were scanned since the last call.</summary>
    private async Task<List<string>> FollowLogAsync()
    {
        var tickets = new List<string>();
        JsonNode data;
        do
        {
            data = (await admin.PostAsync($"/pointage/?uuid={_entrance}", new { since = _readerCursor }))["data"]!;
            _readerCursor = (string)data["timestamp"]!;
            tickets.AddRange(data["events"]!.AsArray().Select(scan => (string)scan!["certificate"]!));
        } while ((bool)data["more"]!);

        return tickets;
    }

    /// <remarks>The silos convert the old scans and rebuild the attendee list in the background.</remarks>
    private async Task WaitForCountsAsync(int came, int inside)
    {
        await admin.WaitUntilAvailableAsync($"{CampaignPath}/attendance");
        await Poll.UntilAsync(
            async () =>
                (int?)(await admin.GetAsync($"{CampaignPath}/attendance"))["came"] == came
                && (int?)(await admin.GetAsync($"{CampaignPath}/statistics"))["inside"] == inside,
            TestContext.Current.CancellationToken
        );
    }
}
