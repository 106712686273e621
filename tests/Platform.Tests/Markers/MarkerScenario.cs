namespace Actors.ApiKit;

/// <summary>
/// Uses every module through its public routes, with a marker in every personal field. It owns the servers that the
/// installation calls. Each module's steps are in a file of their own.
/// </summary>
internal sealed partial class MarkerScenario : IAsyncDisposable
{
    /// <summary>The installation's public host. Passkeys need a host name, but no request is sent to it.</summary>
    private const string Domain = "actors.example.org";

    private readonly MailServer _smtp;
    private readonly PushServiceDouble _push;
    private readonly WebhookReceiver _webhooks;
    private readonly HttpClient _admin = new(new ContractHandler());
    private readonly HttpClient _visitor = new(new ContractHandler());
    private readonly DateTimeOffset _startedAt = TimeProvider.System.GetUtcNow();

    private MarkerScenario(MailServer smtp, BbbDouble bbb, PushServiceDouble push, WebhookReceiver webhooks)
    {
        _smtp = smtp;
        Bbb = bbb;
        _push = push;
        _webhooks = webhooks;
        _admin.DefaultRequestHeaders.Authorization = new AuthenticationHeaderValue("Bearer", ApiFactory.AdminToken);
    }

    /// <summary>A person who uses every module.</summary>
    public MarkedPerson Ada { get; } = new("zqvadalovelace");

    /// <summary>A second such person, who shares events, a meeting, a group and a report with the first.</summary>
    public MarkedPerson Grace { get; } = new("zqvgracehopper");

    /// <summary>The person after whom the scanners and their gate are named.</summary>
    public MarkedPerson Volunteer { get; } = new("zqvvolunteer");

    /// <summary>The holder of a ticket that is valid for five years.</summary>
    public MarkedPerson Subscriber { get; } = new("zqvsubscriber");

    public BbbDouble Bbb { get; }

    public int MailPort => _smtp.Port;

    /// <summary>The settings that both a silo and an API process accept.</summary>
    public string[] SiloSettings =>
        [
            $"--Public:Url=https://{Domain}",
            "--Tally:CallTimeout=00:00:20",
            "--Mail:Host=127.0.0.1",
            $"--Mail:Port={_smtp.Port}",
            "--Mail:Security=none",
            "--Mail:From=counter@example.org",
            .. PersonalDataCatalog.Modules.SelectMany(module => module.GetSiloSettings(this)),
            "--Push:AllowPrivateEndpoints=true",
            "--Webhooks:InternalHosts=127.0.0.1",
        ];

    /// <summary>The API's settings. The mailbox is never polled, but lets members confirm an address.</summary>
    public string[] ApiSettings =>
        [
            .. SiloSettings,
            "--Mailbox:Host=127.0.0.1",
            "--Mailbox:Address=print@example.org",
            "--Mailbox:Password=unused",
            "--Mailbox:AuthServId=mx.test",
            "--Mailbox:Trust=AboveReceived",
            "--Mailbox:Interval=01:00:00",
        ];

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    private MarkedPerson[] Users => [Ada, Grace];

    public static async Task<MarkerScenario> StartAsync() =>
        new(
            await MailServer.StartAsync(),
            await BbbDouble.StartAsync(),
            await PushServiceDouble.StartAsync(),
            await WebhookReceiver.StartAsync()
        );

    /// <summary>Plants the markers, and waits until each is found and every personal table has a row.</summary>
    /// <param name="readAsync">Reads what the installation has stored.</param>
    /// <returns>The stored data at that moment.</returns>
    public async Task<StoredData> PlantAsync(Uri api, Func<Task<StoredData>> readAsync, bool isPostgres)
    {
        _admin.BaseAddress = api;
        _visitor.BaseAddress = api;
        var webhook = new
        {
            name = "Everything",
            url = _webhooks.Url,
            email = "operator@example.org",
            events = WebhookEventTypes.All,
        };
        await PostAsync("/api/webhooks", webhook);
        await PlantAttendeesAsync();
        await PlantSignUpsAsync();
        await PlantDossiersAsync();
        await PlantNotificationsAsync();
        foreach (var module in PersonalDataCatalog.Modules)
        {
            await module.PlantAsync(this, readAsync);
        }

        foreach (var person in Users)
        {
            await PlantMemberAsync(person);
            await PlantStaffAccountAsync(person);
            await SendTestTicketsAsync(person);
        }

        await WaitForEveryWebhookAsync();
        return await WaitUntilStoredAsync(readAsync, isPostgres);
    }

    /// <summary>Ends what would count as use for ever: running conferences and active staff accounts.</summary>
    public async Task StopActivityAsync()
    {
        foreach (var module in PersonalDataCatalog.Modules)
        {
            await module.StopActivityAsync(this);
        }

        foreach (var account in _staffAccounts)
        {
            await PostAsync($"/api/staff/{account}/deactivate?force=true");
        }
    }

    /// <summary>Returns the counts of scans and prints, which neither erasure nor retention may change.</summary>
    public async Task<string> ReadCountsAsync()
    {
        var scans = await GetAsync($"/api/campaigns/{Concert}/statistics");
        var days = $"from={_startedAt.AddDays(-2):yyyy-MM-dd}&to={_startedAt.AddDays(2):yyyy-MM-dd}";
        var prints = await GetAsync($"/api/print/statistics?{days}");
        return $"{scans["checkIns"]} tickets, {scans["entries"]} entries, prints {prints["rows"]!.ToJsonString()}";
    }

    public Task WaitForErasuresAsync() =>
        _admin.GetUntilAsync("/api/privacy/erasures?limit=100", page =>
            page["items"]!.AsArray() is { Count: > 0 } erasures
            && erasures.All(erasure => (string?)erasure!["state"] == "completed")
        );

    /// <summary>Sends a request as an administrator, asserts that it succeeds, and returns its JSON body.</summary>
    public Task<JsonNode> PostAsync(string path, object? body = null) => SendAsync(_admin, HttpMethod.Post, path, body);

    public async ValueTask DisposeAsync()
    {
        _admin.Dispose();
        _visitor.Dispose();
        await _webhooks.DisposeAsync();
        await _push.DisposeAsync();
        await Bbb.DisposeAsync();
        await _smtp.DisposeAsync();
    }

    /// <param name="body">An <see cref="HttpContent"/>, or an object to send as JSON.</param>
    /// <returns>The JSON body of the response, or an empty object if it has none.</returns>
    private static async Task<JsonNode> SendAsync(HttpClient client, HttpMethod method, string path, object? body)
    {
        using var request = new HttpRequestMessage(method, path);
        if (body is not null)
        {
            request.Content = body as HttpContent ?? JsonContent.Create(body);
        }

        using var response = await client.SendAsync(request, Cancellation);
        var text = await response.Content.ReadAsStringAsync(Cancellation);
        var isJson = response.Content.Headers.ContentType?.MediaType == "application/json";
        var json = isJson ? JsonNode.Parse(text)! : new JsonObject();

        // Routes with Passerelle's envelope report some errors with status 200.
        var hasEnvelopeError = json is JsonObject envelope && (int?)envelope["err"] > 0;
        Assert.True(
            response.IsSuccessStatusCode && !hasEnvelopeError,
            $"{method} {path}: {response.StatusCode} {text}"
        );
        return json;
    }

    private Task<JsonNode> GetAsync(string path) => SendAsync(_admin, HttpMethod.Get, path, body: null);

    private Task<JsonNode> PutAsync(string path, object body) => SendAsync(_admin, HttpMethod.Put, path, body);

    private Task<JsonNode> PostAsVisitorAsync(string path, object body) =>
        SendAsync(_visitor, HttpMethod.Post, path, body);

    private async Task<string> WaitForMailTextAsync(string address)
    {
        JsonNode mail;
        do
        {
            mail = await _smtp.WaitForNextMailAsync();
        } while ((string?)mail["to"]![0] != address);

        return (string)mail["text"]!;
    }

    /// <summary>Waits for one event of every type for each user.</summary>
    private async Task WaitForEveryWebhookAsync()
    {
        var missing = Users.SelectMany(_ => WebhookEventTypes.All).ToList();
        await Eventually.TrueAsync(
            async () =>
            {
                while (_webhooks.UnreadCount > 0)
                {
                    missing.Remove((await _webhooks.WaitForNextWebhookAsync()).Type);
                }

                return missing.Count == 0;
            },
            () => $"These webhooks were not posted: {string.Join(", ", missing)}"
        );
    }

    private async Task<StoredData> WaitUntilStoredAsync(Func<Task<StoredData>> readAsync, bool isPostgres)
    {
        var places = MarkerAssert
            .ListPlaces(StorageKind.Deleted, isPostgres)
            .Concat(MarkerAssert.ListPlaces(StorageKind.Blanked, isPostgres))
            .ToList();
        var data = new StoredData();
        List<string> problems = [];
        await Eventually.TrueAsync(
            async () =>
            {
                data = await readAsync();
                var empty = places.Where(place => data.CountRows(place) == 0).Select(place => $"{place} is empty.");
                problems = [.. empty, .. MarkerAssert.ListMissing(data, [Ada, Grace, Volunteer, Subscriber])];
                return problems.Count == 0;
            },
            () => string.Join('\n', problems)
        );

        Assert.Empty(data.TableNames.Except(PersonalDataCatalog.Tables.Select(table => table.Name)));
        return data;
    }
}
