namespace Actors.Platform.Tests.Operations;

/// <summary>
/// Tests poison items, which are queue items that cannot be processed. Such an item must not block the others, and the
/// status page must report it.
/// </summary>
public sealed class PoisonItemTests
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact, Slow]
    public async Task Message_WhenOneRecipientFails_StillReachesTheRemainingRecipients()
    {
        await using var api = new ApiFactory();
        using var client = api.CreateClientWithToken();
        await api.RejectInsertsAsync("notification", "NEW.user_id = 'u001'");
        var users = Enumerable.Range(0, 520).Select(number => $"u{number:000}");

        var message = new
        {
            id = "news",
            users,
            origin = "news",
            summary = "Hello",
        };
        using var sent = await client.PostAsJsonAsync("/api/notifications", message, Cancellation);

        await client.GetUntilAsync($"{sent.Headers.Location}", state => (bool)state["done"]!);
        var received = await client.GetFromJsonAsync<JsonNode>("/api/push/users/u519/messages", Cancellation);
        Assert.Equal(1, (int)received!["total"]!);
        await client.WaitForStatusProblemAsync("MessageGrain");
    }

    [Fact, Slow]
    public async Task FetchDossiers_WhenOneDossierFails_StillSavesTheOthers()
    {
        await using var kinto = await KintoDouble.StartAsync();
        var dossiers = Enumerable.Range(100_000, 501).Select(number => new SampleDossier().WithNumber(number)).ToList();
        dossiers.ForEach(dossier => kinto.Put(dossier, TimeProvider.System.GetUtcNow()));
        await using var api = new ApiFactory();
        api.Settings["DS_API"] = $"{kinto.Address}";
        api.Settings["DS_API_LOGIN"] = "wif";
        api.Settings["DS_API_PASSWORD"] = "sécret";
        api.Settings["VALIDITY_CHECK_CRON"] = "-";
        using var client = api.CreateClientWithToken();
        await api.RejectInsertsAsync("permit_case", $"NEW.key = '{dossiers[0].Key}'");

        using var run = await client.PostAsync(
            $"/api/schedules/{PermitJobs.FetchDossiersJob}/run".ToUri(),
            content: null,
            Cancellation
        );

        await client.GetUntilAsync("/api/schedules", schedules =>
            schedules.ToJsonString().Contains("\"done\":500", StringComparison.Ordinal)
        );
        await client.WaitForStatusProblemAsync("KintoSource");
    }

    [Fact]
    public async Task FailingWebhook_IsDisabledEvenIfTheWarningEmailCannotBeQueued()
    {
        await using var api = new ApiFactory();
        using var client = api.CreateClientWithToken();
        var path = await CreateWebhookAsync(client, "alert.opened");
        await api.RejectInsertsAsync("mail");

        // Put the webhook one failure away from being disabled, and queue an event. Its delivery fails because the URL
        // is a private address. The new row version keeps a delivery in progress from overwriting the failure count.
        await api.ExecuteSqlAsync(
            """
            UPDATE webhook SET failures = 11, url = 'https://10.0.0.1/', version = version + 1;
            INSERT INTO webhook_delivery (hook, id, type, at, body)
            SELECT id, 'event', 'alert.opened', 0, '{}' FROM webhook
            """
        );
        api.Services.GetRequiredService<SignalBus>().Publish(Actors.Webhooks.WebhookOutbox.SignalName);

        await client.GetUntilAsync(path, hook => !(bool)hook["enabled"]!);
        await client.WaitForStatusProblemAsync("WebhookGrain");
    }

    [Fact]
    public async Task WebhookAndAttendeeList_WithAnUnreadableTicket_StillIncludeTheOtherTickets()
    {
        await using var api = new TallyApi();
        using var campaign = await api.NewCampaignAsync();
        var path = await CreateWebhookAsync(campaign.StaffClient, "tally.first_entry");
        var reader = await campaign.NewReaderAsync();
        var bad = await campaign.NewCertificateAsync(new { data = new { name = "Bad" } });
        var good = await campaign.NewCertificateAsync();
        await api.ExecuteSqlAsync("UPDATE tally_certificate SET data = '[1]' WHERE data LIKE '%Bad%'");

        await campaign.SyncAsync(
            reader,
            new { events = new[] { TallyCampaign.CreateScan(bad), TallyCampaign.CreateScan(good) } }
        );

        await campaign.StaffClient.GetUntilAsync($"{path}/deliveries", deliveries =>
            deliveries.ToJsonString().Contains(good, StringComparison.Ordinal)
        );
        var list = await campaign.StaffClient.GetFromJsonAsync<JsonNode>(
            $"/api/campaigns/{campaign.Slug}/certificates",
            Cancellation
        );
        // The damaged ticket is listed too if the index happened to read it before it was damaged.
        Assert.Contains(list!["items"]!.AsArray(), item => (string?)item!["id"] == good);
        await campaign.StaffClient.WaitForStatusProblemAsync("TallyEvents");
        await campaign.StaffClient.WaitForStatusProblemAsync("AttendanceIndex");
    }

    private static async Task<string> CreateWebhookAsync(HttpClient client, string type)
    {
        string[] events = [type];
        var hook = new
        {
            name = "CRM",
            url = "https://crm.invalid/",
            events,
            email = "it@example.org",
        };
        using var created = await client.PostAsJsonAsync("/api/webhooks", hook, Cancellation);
        return $"/api/webhooks/{(await created.EnsureSuccessStatusCode().ReadJsonAsync())["id"]}";
    }
}
