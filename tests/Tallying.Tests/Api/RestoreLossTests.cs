namespace Actors.Tallying.Tests.Api;

/// <summary>Tests what doors, visitors and staff see after a restore over the running data.</summary>
public sealed class RestoreLossTests
{
    private const string Campaign = "/api/campaigns/fair";

    private static readonly string[] s_mailSettings =
    [
        "--Mail:Enabled=false",
        "--Mail:Host=mail.example.org",
        "--Mail:From=desk@example.org",
    ];

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Restore_AfterWithdrawals_RefusesThemAndPausesSignUpUntilTheLossIsConfirmed()
    {
        await using var api = await ApiServer.StartAsync(s_mailSettings);
        using var client = api.CreateClient();
        var replaced = await RecoveringReader.CreateCampaignWithTicketAsync(client);
        var door = await RecoveringReader.CreateAsync(client, "North");
        var stolen = await SendAsync(client, "/qrcode/fair/save-reader/", new { name = "X", enable_tallying = true });
        var stolenId = (string)stolen["data"]!["uuid"]!;
        await SendAsync(client, $"{Campaign}/sign-up", new { isPublished = true }, HttpMethod.Put);
        var writer = CreateWriter(api);
        var restorer = CreateRestorer(api);
        using var backup = new MemoryStream();
        await writer.WriteAsync(backup, Cancellation);
        await SendAsync(client, $"{Campaign}/readers/{stolenId}/end", body: null);
        await SendAsync(client, $"{Campaign}/certificates/{replaced}/replace", body: null);
        await SendAsync(client, "/qrcode/fair/save-certificate/", new { data = new { name = "=Grace" } });

        await api.StopAsync();
        backup.Position = 0;
        await restorer.RestoreAsync(backup, replace: true, Cancellation);
        await api.RestartAsync(s_mailSettings);

        Assert.Equal("revoked", await door.AskAsync(replaced));
        using var sync = await client.PostAsJsonAsync($"/pointage/?uuid={stolenId}".ToUri(), new { }, Cancellation);
        Assert.Contains("expired", await sync.Content.ReadAsStringAsync(Cancellation), StringComparison.Ordinal);
        var attendee = Assert.Single((await GetAsync(client, $"{Campaign}/certificates"))["items"]!.AsArray())!;
        Assert.Contains("revoked", attendee.ToJsonString(), StringComparison.Ordinal);

        var lost = (await GetAsync(client, "/api/lost-tickets?campaign=fair"))["items"]!.AsArray();
        Assert.Equal([replaced, null], lost.Select(ticket => (string?)ticket!["replacedId"]));
        var csv = await client.GetStringAsync("/api/lost-tickets.csv".ToUri(), Cancellation);
        Assert.Contains("\"'=Grace\"", csv, StringComparison.Ordinal);
        Assert.Empty(await ListAsStaffOfAsync(api, client, "other"));
        Assert.Equal(2, (await ListAsStaffOfAsync(api, client, "fair")).Count);

        var signUp = api.Services.GetRequiredService<IGrainFactory>().GetSignUpGrain("fair");
        Assert.Equal(SubmitSignUpStatus.Paused, await signUp.SubmitAsync(SignUpForms.Create()));
        var page = await client.GetStringAsync("/events/fair?language=en".ToUri(), Cancellation);
        Assert.Contains("Sign-up is paused", page, StringComparison.Ordinal);
        var status = await GetAsync(client, "/api/status");
        Assert.Contains(status["findings"]!.AsArray(), IsPause);
        var loss = status["stored"]!["epoch"]!["loss"]!;
        Assert.Equal(2, (int)loss["report"]!["lost"]!["tickets"]!);

        await SendAsync(client, $"/api/status/losses/{loss["id"]}/confirm", body: null);

        Assert.Equal(SubmitSignUpStatus.Accepted, await signUp.SubmitAsync(SignUpForms.Create()));
        Assert.DoesNotContain((await GetAsync(client, "/api/status"))["findings"]!.AsArray(), IsPause);
    }

    [Fact]
    public async Task Restore_AfterRevocations_ReportsThemToWebhooksAgain()
    {
        string[] settings = ["--Webhooks:InternalHosts=127.0.0.1"];
        await using var api = await ApiServer.StartAsync(settings);
        using var client = api.CreateClient();
        var kept = await RecoveringReader.CreateCampaignWithTicketAsync(client);
        await using var hook = await CampaignWebhook.CreateAsync(client, "fair", "ticket_revoked");
        var writer = CreateWriter(api);
        var restorer = CreateRestorer(api);
        using var backup = new MemoryStream();
        await writer.WriteAsync(backup, Cancellation);
        var later = await SendAsync(client, $"{Campaign}/certificates", new { data = new { name = "Grace" } });
        await SendAsync(client, $"{Campaign}/certificates/{kept}/revoke", body: null);
        await SendAsync(client, $"{Campaign}/certificates/{later["id"]}/revoke", body: null);
        await hook.ExpectAsync("ticket_revoked apiKey 1", "ticket_revoked apiKey 1");

        await api.StopAsync();
        backup.Position = 0;
        await restorer.RestoreAsync(backup, replace: true, Cancellation);
        await api.RestartAsync(settings);

        await hook.ExpectAsync("ticket_revoked system restore 2");
    }

    [Fact]
    public async Task Restore_AfterACallOff_KeepsItAndCountsTheLostSessions()
    {
        await using var api = await ApiServer.StartAsync(s_mailSettings);
        using var client = api.CreateClient();
        await RecoveringReader.CreateCampaignWithTicketAsync(client);
        await SendAsync(client, $"{Campaign}/sessions", new { start = "2090-01-04T14:00", end = "2090-01-04T16:00" });
        var writer = CreateWriter(api);
        var restorer = CreateRestorer(api);
        using var backup = new MemoryStream();
        await writer.WriteAsync(backup, Cancellation);
        await SendAsync(client, $"{Campaign}/sessions", new { start = "2090-01-11T14:00", end = "2090-01-11T16:00" });
        await SendAsync(client, $"{Campaign}/call-off", new { });

        await api.StopAsync();
        backup.Position = 0;
        await restorer.RestoreAsync(backup, replace: true, Cancellation);
        await api.RestartAsync(s_mailSettings);

        var session = Assert.Single((await GetAsync(client, $"{Campaign}/sessions"))["items"]!.AsArray())!;
        Assert.True((bool)session["calledOff"]!);
        Assert.True((bool)(await GetAsync(client, Campaign))["calledOff"]!);
        var loss = (await GetAsync(client, "/api/status"))["stored"]!["epoch"]!["loss"]!;
        Assert.Equal(1, (int)loss["report"]!["lost"]!["event-sessions"]!);
    }

    [Fact]
    public async Task PlannedMove_OfAStoppedInstallation_CausesNoWarning()
    {
        await using var api = await ApiServer.StartAsync(s_mailSettings);
        using var client = api.CreateClient();
        var ticket = await RecoveringReader.CreateCampaignWithTicketAsync(client);
        await (await RecoveringReader.CreateAsync(client, "North")).AskAsync(ticket);
        var writer = CreateWriter(api);
        var restorer = CreateRestorer(api, isPlannedMove: true);
        await api.StopAsync();
        using var backup = new MemoryStream();
        await writer.WriteAsync(backup, Cancellation);

        backup.Position = 0;
        await restorer.RestoreAsync(backup, replace: true, Cancellation);
        await api.RestartAsync(s_mailSettings);

        var status = await GetAsync(client, "/api/status");
        Assert.Equal("move", (string?)status["stored"]!["epoch"]!["reason"]);
        Assert.DoesNotMatch("lost|restore", status["findings"]!.ToJsonString());
        Assert.DoesNotContain("may be lost", api.Log, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("Sam Wirt", false)]
    [InlineData("Jo Falk", true)]
    public async Task LostTicket_WithTheBuyersAddress_OffersItOnlyForTheBuyer(string name, bool isBuyer)
    {
        await using var api = await ApiServer.StartAsync(s_mailSettings);
        using var client = api.CreateClient();
        await RecoveringReader.CreateCampaignWithTicketAsync(client);
        var writer = CreateWriter(api);
        var restorer = CreateRestorer(api);
        using var backup = new MemoryStream();
        await writer.WriteAsync(backup, Cancellation);
        var tickets = new[] { new { id = Guid.NewGuid(), name } };
        await SendAsync(
            client,
            $"{Campaign}/bookings",
            new
            {
                buyerName = "Jo Falk",
                buyerEmail = "jo@example.org",
                tickets,
            }
        );

        await api.StopAsync();
        backup.Position = 0;
        await restorer.RestoreAsync(backup, replace: true, Cancellation);
        await api.RestartAsync(s_mailSettings);

        var found = await SendAsync(client, "/api/privacy/search", new { term = name });
        var records = new[] { new { kind = "lost-ticket", id = tickets[0].id } };
        var export = await SendAsync(client, "/api/privacy/export", new { records });
        Assert.Equal(isBuyer, found.ToJsonString().Contains("jo@example.org", StringComparison.Ordinal));
        Assert.Equal(isBuyer, export.ToJsonString().Contains("jo@example.org", StringComparison.Ordinal));
    }

    private static BackupSource GetData(ApiServer api) =>
        new([.. api.Services.GetServices<ModuleSchema>()], api.DataPath, connectionString: null, uploadFolder: null);

    private static BackupWriter CreateWriter(ApiServer api) =>
        new(GetData(api), passphrase: null, new(), TimeProvider.System);

    private static BackupRestorer CreateRestorer(ApiServer api, bool isPlannedMove = false) =>
        new(GetData(api), passphrase: null, new() { IsPlannedMove = isPlannedMove }, TimeProvider.System);

    private static bool IsPause(JsonNode? finding) =>
        (string?)finding!["level"] == "error"
        && finding.ToJsonString().Contains("Sign-up is paused", StringComparison.Ordinal);

    private static async Task<JsonArray> ListAsStaffOfAsync(ApiServer api, HttpClient admin, string campaign)
    {
        await SendAsync(admin, $"/api/campaigns/{campaign}", new { name = "Fair" }, HttpMethod.Put);
        string[] scopes = ["tally.read"];
        string[] campaigns = [campaign];
        var key = await SendAsync(
            admin,
            "/api/tokens",
            new
            {
                name = campaign,
                scopes,
                campaigns,
            }
        );
        using var staff = api.CreateClient(admin: false);
        staff.DefaultRequestHeaders.Authorization = new("Bearer", (string)key["token"]!);
        return (await GetAsync(staff, "/api/lost-tickets"))["items"]!.AsArray();
    }

    private static async Task<JsonNode> GetAsync(HttpClient client, string path) =>
        (await client.GetFromJsonAsync<JsonNode>(path.ToUri(), Cancellation))!;

    private static async Task<JsonNode> SendAsync(
        HttpClient client,
        string path,
        object? body,
        HttpMethod? method = null
    )
    {
        using var request = new HttpRequestMessage(method ?? HttpMethod.Post, path);
        request.Content = body is null ? null : JsonContent.Create(body);
        using var response = await client.SendAsync(request, Cancellation);
        var text = await response.Content.ReadAsStringAsync(Cancellation);
        Assert.True(response.IsSuccessStatusCode, $"{path}: {text}");
        return text is "" ? new JsonObject() : JsonNode.Parse(text)!;
    }
}
