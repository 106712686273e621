using Actors.Platform.Tests.Stores;

namespace Actors.SystemTests.Upgrades;

/// <summary>An event whose doors open under version 2.2.0 and keep scanning after the upgrade.</summary>
internal sealed class RunningEvent(JsonClient admin, Installation installation, WebhookReceiver webhooks)
{
    private const string CampaignPath = "/api/campaigns/fair";
    private const int AttendeeCount = 300;
    private const int ArrivedCount = 200;

    private static readonly string[] s_names = ["Müller;Jürgen", "O'Brien;Zoé", "Иванов;Олег", "Nguyen;Li"];
    private static readonly string[] s_webhookEvents = ["tally.first_entry"];
    private static readonly string[] s_reports =
    [
        "statistics",
        "events?limit=1000",
        "conflicts",
        "certificates?limit=1000",
    ];
    private static readonly string[] s_loungeTypes = ["vip"];

    private static readonly string s_attendeeFile = string.Join(
        '\n',
        Enumerable
            .Range(0, AttendeeCount)
            .Select(number => $"{s_names[number % s_names.Length]};guest{number}@example.org")
            .Prepend("Nom;Prénom;E-mail")
    );

    private readonly Guid _entrance = Guid.NewGuid();
    private readonly Guid _lounge = Guid.NewGuid();
    private readonly Guid _turnstile = Guid.NewGuid();

    /// <summary>A phone that goes offline before the upgrade, and uploads its scans afterwards.</summary>
    private readonly Guid _offlinePhone = Guid.NewGuid();
    private readonly List<(Guid Reader, JsonObject[] Scans)> _uploads = [];
    private readonly Dictionary<string, JsonNode> _oldResponses = [];
    private string[] _tickets = [];
    private string[] _ticketLinks = [];
    private JsonObject[] _unsentScans = [];
    private string _offlinePhoneCursor = "";
    private string _webhookSecret = "";

    private string LeftTicket => _tickets[0];

    private string VipTicket => _tickets[100];

    private string InsideTicket => _tickets[101];

    private string UndoneTicket => _tickets[ArrivedCount];

    private string ReportedTicket => _tickets[ArrivedCount + 1];

    private string[] UnreportedTickets => _tickets[(ArrivedCount + 2)..(ArrivedCount + 4)];

    private string UnsentTicket => _tickets[ArrivedCount + 4];

    private string UnusedTicket => _tickets[ArrivedCount + 5];

    private string BlockedTicket => _tickets[^2];

    private string RevokedTicket => _tickets[^1];

    private static double Now => TimeProvider.System.GetUtcNow().ToUnixTimeMilliseconds() / 1000.0;

    /// <summary>Runs on version 2.2.0.</summary>
    public async Task BeginAsync()
    {
        await CreateEventAsync();
        await ScanOnlineAsync();
        await ScanOfflineAsync();
        await UndoAsync();

        // The upgrade must find counts that were saved, and later scans that are not in them.
        await installation.WaitForRowAsync("grain_state WHERE grain_type = 'campaign-zone-counts'");
        await QueueWebhooksAsync();

        _offlinePhoneCursor = (string)(await SyncAsync(_offlinePhone, []))["timestamp"]!;
        var forged = CreateScan(certificate: null, "refused", "forged");
        forged["reason"] = "forged";
        _unsentScans = [CreateScan(UnsentTicket, "seen", "admitted"), forged];

        var ticket = (await admin.GetAsync($"/qrcode/fair/get-certificate/{UnusedTicket}"))["data"]!;
        _ticketLinks = [(string)ticket["qrcode_url"]!, (string)ticket["ticket_url"]!];
        _oldResponses["doors"] = await ReadDoorResponsesAsync();
        await WaitUntilAvailableAsync(admin);
        foreach (var report in s_reports)
        {
            _oldResponses[report] = await admin.GetAsync($"{CampaignPath}/{report}");
        }
    }

    /// <summary>Waits until the silo serves requests, and the attendee list is up to date.</summary>
    public static Task WaitUntilAvailableAsync(JsonClient client) =>
        client.WaitUntilAvailableAsync($"{CampaignPath}/attendance");

    public async Task AssertReportsAreUnchangedAsync(JsonClient client)
    {
        await WaitUntilAvailableAsync(client);
        foreach (var report in s_reports)
        {
            AssertIsUnchanged(report, await client.GetAsync($"{CampaignPath}/{report}"));
        }

        var attendance = await client.GetAsync($"{CampaignPath}/attendance");
        Assert.Equal(ArrivedCount + 1 + UnreportedTickets.Length, (int)attendance["came"]!);
    }

    public async Task ContinueAsync()
    {
        await AssertReportsAreUnchangedAsync(admin);
        AssertIsUnchanged("doors", await ReadDoorResponsesAsync());
        foreach (var link in _ticketLinks)
        {
            Assert.NotEmpty(await admin.Http.GetByteArrayAsync(link, TestContext.Current.CancellationToken));
        }

        var upload = await SyncAsync(_offlinePhone, _unsentScans, _offlinePhoneCursor);
        Assert.Equal(["first", "forged"], GetResults(upload, _unsentScans, "outcome"));

        await AskAsync(_entrance, "seen", "admitted", UnusedTicket);
        foreach (var ticket in (string[])[.. UnreportedTickets, UnsentTicket, UnusedTicket])
        {
            var webhook = await webhooks.WaitForNextWebhookAsync();
            Assert.Contains(ticket, webhook.Body, StringComparison.Ordinal);
            Assert.True(webhook.IsSignedWith(_webhookSecret));
        }

        await AskAsync(_entrance, "seen", "admitted", LeftTicket, UndoneTicket);
        await AskAsync(_entrance, "seen", "duplicate", InsideTicket, UnsentTicket);
        await AskForRefusalsAsync();

        // The same file must match the attendees that version 2.2.0 created.
        using var file = new StringContent(s_attendeeFile);
        await admin.PostAsync($"{CampaignPath}/import", file);
        Assert.Equal(AttendeeCount, (int)(await admin.GetAsync($"{CampaignPath}/certificates"))["total"]!);
    }

    /// <summary>Creates a scan in the form that the scanner page of version 2.2.0 uploads.</summary>
    private static JsonObject CreateScan(string? certificate, string type, string? answer)
    {
        var scan = new JsonObject
        {
            ["event"] = Guid.NewGuid().ToString(),
            ["type"] = type,
            ["timestamp"] = Now,
        };
        if (certificate is not null)
        {
            scan["certificate"] = certificate;
        }

        if (answer is not null)
        {
            scan["answer"] = answer;
        }

        if (answer is not (null or "ask"))
        {
            scan["zone"] = "main";
            scan["offline"] = true;
        }

        return scan;
    }

    private static IEnumerable<string?> GetResults(JsonNode response, JsonObject[] scans, string property) =>
        scans.Select(scan => (string?)response["outcomes"]![(string)scan["event"]!]![property]);

    private async Task CreateEventAsync()
    {
        await admin.PutAsync(CampaignPath, new { name = "Foire d'été", capacity = AttendeeCount });
        await admin.PutAsync($"{CampaignPath}/ticket-types/vip", new { name = "VIP", colour = "#7c3aed" });
        await admin.PutAsync(
            $"{CampaignPath}/zones/lounge",
            new
            {
                name = "Lounge",
                policy = "unlimited",
                types = s_loungeTypes,
            }
        );
        using var file = new StringContent(s_attendeeFile);
        await admin.PostAsync($"{CampaignPath}/import", file);
        for (var offset = 0; offset < AttendeeCount; offset += 100)
        {
            var page = await admin.GetAsync($"{CampaignPath}/certificates?limit=100&offset={offset}");
            _tickets = [.. _tickets, .. page["items"]!.AsArray().Select(item => (string)item!["id"]!)];
        }

        await admin.PatchAsync($"{CampaignPath}/certificates/{VipTicket}", new { type = "vip" });
        await admin.PatchAsync($"{CampaignPath}/certificates/{BlockedTicket}", new { blocked = true });
        await admin.PostAsync($"{CampaignPath}/certificates/{RevokedTicket}/revoke");
        foreach (var reader in (Guid[])[_entrance, _lounge, _turnstile, _offlinePhone])
        {
            var zone = reader == _lounge ? "lounge" : "main";
            await admin.PostAsync(
                $"/qrcode/fair/save-reader/{reader}",
                new
                {
                    direction = "both",
                    enable_tallying = true,
                    zone,
                }
            );
        }
    }

    private async Task ScanOnlineAsync()
    {
        await AskAsync(_entrance, "seen", "admitted", _tickets[..ArrivedCount]);
        await AskAsync(_turnstile, "seen", "duplicate", _tickets[..10]);
        await AskAsync(_entrance, "exit", "left", _tickets[..30]);
        await AskAsync(_entrance, "seen", "admitted", _tickets[20..30]);
        await AskAsync(_entrance, "exit", "absent", UnusedTicket);
        await AskAsync(_lounge, "seen", "admitted", VipTicket);
        await AskForRefusalsAsync();
    }

    private async Task AskForRefusalsAsync()
    {
        await AskAsync(_lounge, "seen", "wrong-type", InsideTicket);
        await AskAsync(_entrance, "seen", "blocked", BlockedTicket);
        await AskAsync(_entrance, "seen", "revoked", RevokedTicket);
        await AskAsync(_entrance, "seen", "unknown", Guid.NewGuid().ToString());
    }

    /// <summary>Uploads entries with used tickets, which become conflicts, and resolves one of them.</summary>
    private async Task ScanOfflineAsync()
    {
        JsonObject[] entries = [.. _tickets[50..53].Select(ticket => CreateScan(ticket, "seen", "admitted"))];
        var response = await UploadAsync(_turnstile, entries);
        Assert.All(GetResults(response, entries, "outcome"), outcome => Assert.Equal("duplicate", outcome));
        await UploadAsync(_turnstile, [CreateScan(certificate: null, "refused", "forged")]);
        await admin.PostAsync($"{CampaignPath}/conflicts/{entries[0]["event"]}/resolve");
    }

    private async Task UndoAsync()
    {
        var exit = await AskAsync(_entrance, "exit", "left", InsideTicket);
        var entry = await AskAsync(_entrance, "seen", "admitted", UndoneTicket);
        JsonObject[] undos = [CreateUndo(exit[0]), CreateUndo(entry[0])];

        Assert.Equal(["reinstated", "undone"], GetResults(await UploadAsync(_entrance, undos), undos, "outcome"));

        static JsonObject CreateUndo(JsonObject target)
        {
            var undo = CreateScan((string?)target["certificate"], "undo", answer: null);
            undo["related"] = (string?)target["event"];
            return undo;
        }
    }

    /// <summary>Leaves a webhook with one delivered event, one that is being retried, and one behind that.</summary>
    private async Task QueueWebhooksAsync()
    {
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
        await AskAsync(_entrance, "seen", "admitted", ReportedTicket);
        await installation.WaitForRowAsync("webhook_delivery WHERE state = 1");

        webhooks.ResponseStatusCode = (int)HttpStatusCode.ServiceUnavailable;
        await AskAsync(_entrance, "seen", "admitted", UnreportedTickets[0]);
        await installation.WaitForRowAsync("webhook_delivery WHERE state = 0 AND attempts > 0");
        await AskAsync(_entrance, "seen", "admitted", UnreportedTickets[1]);
    }

    private async Task<JsonObject[]> AskAsync(Guid reader, string type, string expectedAnswer, params string[] tickets)
    {
        var scans = Array.ConvertAll(tickets, ticket => CreateScan(ticket, type, "ask"));
        var response = await UploadAsync(reader, scans);
        Assert.All(GetResults(response, scans, "answer"), answer => Assert.Equal(expectedAnswer, answer));
        return scans;
    }

    private Task<JsonNode> UploadAsync(Guid reader, JsonObject[] scans)
    {
        _uploads.Add((reader, scans));
        return SyncAsync(reader, scans);
    }

    private Task<JsonNode> SyncAsync(Guid reader, JsonObject[] events, string since = "") =>
        PostAsync(
            reader,
            new
            {
                protocol = 2,
                now = Now,
                since,
                limit = 1000,
                events,
            }
        );

    private async Task<JsonNode> PostAsync(Guid reader, object body) =>
        (await admin.PostAsync($"/pointage/?uuid={reader}", body))["data"]!;

    /// <summary>Returns the keys, a ticket, the log in each protocol, and the results of repeated uploads.</summary>
    private async Task<JsonNode> ReadDoorResponsesAsync()
    {
        var configuration = await admin.GetAsync($"/pointage/configuration?uuid={_lounge}");
        var ticket = (await admin.GetAsync($"/qrcode/fair/get-certificate/{UnusedTicket}"))["data"]!;
        List<JsonNode?> parts =
        [
            configuration["keys"],
            configuration["rules"],
            ticket["qrcode_text"],
            ticket["code"],
            (await SyncAsync(_entrance, []))["events"],
            (await PostAsync(_turnstile, new { since = "", limit = 1000 }))["events"],
            (await PostAsync(_turnstile, new { since = 0, limit = 1000 }))["events"],
        ];
        foreach (var (reader, events) in _uploads)
        {
            parts.Add((await SyncAsync(reader, events))["outcomes"]);
            parts.Add(
                (
                    await PostAsync(
                        reader,
                        new
                        {
                            now = Now,
                            since = "",
                            limit = 1,
                            events,
                        }
                    )
                )["outcomes"]
            );
        }

        Assert.All(parts, Assert.NotNull);
        return JsonSerializer.SerializeToNode(parts)!;
    }

    /// <summary>
    /// The API changes only by addition, so an object may have gained members. No list may have grown.
    /// </summary>
    private void AssertIsUnchanged(string name, JsonNode actual) =>
        Assert.Empty(ListValues(_oldResponses[name]).Except(ListValues(actual), StringComparer.Ordinal));

    /// <summary>Returns each value with its path, so that the order of properties does not matter.</summary>
    private static List<string> ListValues(JsonNode root)
    {
        return [.. Flatten(name: "", root).Order(StringComparer.Ordinal)];

        static IEnumerable<string> Flatten(string name, JsonNode? node) =>
            node switch
            {
                JsonObject members => members.SelectMany(member => Flatten($"{name}.{member.Key}", member.Value)),
                JsonArray items => items
                    .SelectMany((item, index) => Flatten($"{name}[{index}]", item))
                    .Append($"{name} has {items.Count}"),
                _ => [$"{name} = {node}"],
            };
    }
}
