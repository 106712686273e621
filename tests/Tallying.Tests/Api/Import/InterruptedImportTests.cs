namespace Actors.Tallying.Tests.Api;

/// <summary>Tests that an interrupted import says what it saved, and that sending it again completes it.</summary>
public sealed class InterruptedImportTests(InterruptedImportTests.OutageApi api)
    : IClassFixture<InterruptedImportTests.OutageApi>
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    private CertificateSaveOutage Outage => api.Services.GetRequiredService<CertificateSaveOutage>();

    [Fact]
    public async Task Import_InterruptedByAnOutage_ReportsItsProgressAndIsResumed()
    {
        using var campaign = await api.NewCampaignAsync();
        var progressPath = $"/api/campaigns/{campaign.Slug}/import";
        var rows = Enumerable.Range(1, 250).Select(number => $"Guest {number};guest{number}@example.org");
        var file = string.Join('\n', rows.Prepend("Name;Email"));
        using var none = await campaign.StaffClient.GetAsync(progressPath.ToUri(), Cancellation);
        Assert.Equal(HttpStatusCode.NotFound, none.StatusCode);

        Outage.Start(campaign.Slug, afterSaves: 210);
        var problem = await PostAsync(campaign, "import", file, HttpStatusCode.ServiceUnavailable);
        Assert.Equal("unavailable", (string?)problem["code"]);
        Assert.Equal((200, 250), GetProgress(problem));
        var stored = await campaign.GetAsync("/import");
        Assert.Equal((200, 250), GetProgress(stored));
        Assert.False((bool)stored["finished"]!);

        Outage.End(campaign.Slug);
        var resumed = await PostAsync(campaign, "import", file);
        Assert.InRange((int)resumed["counts"]!["unchanged"]!, 200, 210);
        Assert.Equal(250, await CountCertificatesAsync(campaign));
        Assert.True((bool)(await campaign.GetAsync("/import"))["finished"]!);
    }

    [Fact]
    public async Task Import_RevokesATicketThatIsBeingReplaced_RevokesTheReplacementToo()
    {
        using var campaign = await api.NewCampaignAsync();
        await PostAsync(campaign, "import", "Ticket #;Name\n1;Ada Veld");
        var ticketStore = api.Services.GetRequiredService<TicketStore>();
        var lost = Assert.Single(await ticketStore.ListAsync(campaign.Slug, since: null, Cancellation)).Id;
        var tickets = api.Services.GetRequiredService<Tickets>();
        Outage.Start(campaign.Slug, afterSaves: 0);
        await Assert.ThrowsAsync<TimeoutException>(() => tickets.ReplaceAsync(campaign.Slug, lost));
        Outage.End(campaign.Slug);

        const string Refund = "Ticket #;Name;Status\n1;Ada Veld;refunded\n2;Bo Kern;paid";
        var report = await PostAsync(campaign, "import?revoke=true&suggestions=true", Refund);

        Assert.Equal(1, (int?)report["counts"]!["revoked"]);
        var current = (await tickets.FindCurrentAsync(campaign.Slug, lost, Cancellation))!.Current;
        Assert.NotEqual(lost, current.Id);
        Assert.True(current.Revoked);

        // An undo must not pass over the ticket in silence.
        var found = await api
            .Services.GetRequiredService<TicketUsageStore>()
            .ReadAsync(campaign.Slug, [lost, current.Id], Cancellation);
        Assert.Equal(
            UndoOutcome.Edited,
            UndoRules.DecideChanged(found[lost], found[current.Id], secondReplacement: null)
        );
    }

    [Fact]
    public async Task Import_InterruptedBetweenRevokingAndReissuing_FinishesTheTransferWhenRepeated()
    {
        const string Transfer = "Ticket #;Name;Email\n1;Bo Kern;bo@example.org";
        using var campaign = await api.NewCampaignAsync();
        await PostAsync(campaign, "import", "Ticket #;Name;Email\n1;Ada Veld;ada@example.org");

        // The request for the transfer and the revocation succeed.
        Outage.Start(campaign.Slug, afterSaves: 2);
        await PostAsync(campaign, "import", Transfer, HttpStatusCode.ServiceUnavailable);
        Assert.Equal(0, await CountCertificatesAsync(campaign));

        Outage.End(campaign.Slug);
        var resumed = await PostAsync(campaign, "import", Transfer);

        Assert.Equal("""{"unchanged":1}""", resumed["counts"]!.ToJsonString());
        Assert.Equal(1, await CountCertificatesAsync(campaign));
    }

    [Theory]
    [InlineData(false, 200)]
    [InlineData(true, 210)]
    public async Task Undo_OfAnInterruptedImport_RemovesTheTicketsOfEveryAttempt(bool isResumed, int expected)
    {
        using var campaign = await api.NewCampaignAsync();
        var file = string.Join('\n', Enumerable.Range(1, 210).Select(number => $"Guest {number}").Prepend("Name"));
        Outage.Start(campaign.Slug, afterSaves: 200);
        await PostAsync(campaign, "import", file, HttpStatusCode.ServiceUnavailable);
        Outage.End(campaign.Slug);
        var import = isResumed ? await PostAsync(campaign, "import", file) : await campaign.GetAsync("/imports/latest");

        var report = await PostAsync(campaign, $"imports/{import["id"]}/undo", "");

        Assert.Equal(expected, (int)report["removed"]!);
        Assert.Equal(0, await CountCertificatesAsync(campaign));
    }

    [Fact]
    public async Task Undo_InterruptedWhileReturningATicket_IsFinishedWhenRepeated()
    {
        using var campaign = await api.NewCampaignAsync();
        await PostAsync(campaign, "import", "Ticket #;Name;Email\n1;Ada Veld;ada@example.org");
        var import = await PostAsync(campaign, "import", "Ticket #;Name;Email\n1;Bo Kern;bo@example.org");
        Outage.Start(campaign.Slug, afterSaves: 2);
        await PostAsync(campaign, $"imports/{import["id"]}/undo", "", HttpStatusCode.ServiceUnavailable);
        Assert.False((bool)(await campaign.GetAsync("/imports/latest"))["undone"]!);

        Outage.End(campaign.Slug);
        await PostAsync(campaign, $"imports/{import["id"]}/undo", "");

        var holders = await api
            .Services.GetRequiredService<TicketStore>()
            .ListAsync(campaign.Slug, since: null, Cancellation);
        Assert.Equal("Ada Veld", Assert.Single(holders, holder => !holder.Revoked).Name);
        Assert.DoesNotContain(holders, holder => holder.Name == "Bo Kern");
    }

    [Fact]
    public async Task Import_OfUnchangedRowsDuringAnUndo_EndsThatUndo()
    {
        const string File = "Ticket #;Name\n1;Ada Veld";
        using var campaign = await api.NewCampaignAsync();
        await PostAsync(campaign, "import", File);
        var journal = api.Services.GetRequiredService<ImportJournalStore>();
        var first = (await journal.FindAsync(campaign.Slug, Cancellation))!.Id;
        await journal.SetStateAsync(first, ImportState.Undoing, Cancellation);

        var repeated = await PostAsync(campaign, "import", File);

        Assert.Equal(1, (int?)repeated["counts"]!["unchanged"]);
        await PostAsync(campaign, $"imports/{first}/undo", "", HttpStatusCode.Conflict);
        Assert.Equal(1, await CountCertificatesAsync(campaign));
    }

    [Fact]
    public async Task Import_OfRepeatedRowsWhoseBaselinesWereNotSaved_CreatesNoFurtherTicket()
    {
        const string File = "Name;Email\nZoé Roy;zoe@example.org\nZoé Roy;zoe@example.org";
        using var campaign = await api.NewCampaignAsync();
        var ofCampaign = $"campaign = '{campaign.Slug}'";
        await PostAsync(campaign, "import?suggestions=true", File);

        // The two tickets are saved concurrently, so try both orders.
        for (var order = 0; order < 2; order++)
        {
            await api.ExecuteSqlAsync(
                $"""
                UPDATE tally_certificate SET import_baseline = NULL WHERE {ofCampaign};
                UPDATE tally_certificate SET change = (SELECT min(change) - 1 FROM tally_certificate)
                WHERE change = (SELECT max(change) FROM tally_certificate WHERE {ofCampaign})
                """
            );
            await PostAsync(campaign, "import?suggestions=true", File);
            Assert.Equal(2, await CountCertificatesAsync(campaign));
        }
    }

    [Fact]
    public async Task Batch_WithoutUuidsInterruptedByAnOutage_IsResumedWithItsKey()
    {
        using var campaign = await api.NewCampaignAsync();
        var file = string.Join('\n', Enumerable.Repeat("Guest", 100).Prepend("data.name"));

        Outage.Start(campaign.Slug, afterSaves: 80);
        var problem = await PostAsync(
            campaign,
            "certificates/batch",
            file,
            HttpStatusCode.ServiceUnavailable,
            key: "a"
        );
        Assert.InRange((int)problem["saved"]!, 1, await CountCertificatesAsync(campaign));

        Outage.End(campaign.Slug);
        var resumed = await PostAsync(campaign, "certificates/batch", file, key: "a");
        Assert.Equal(100, resumed["certificates"]!.AsArray().Count);
        Assert.Equal(100, await CountCertificatesAsync(campaign));
    }

    [Theory]
    [InlineData("a", "a", "Bob")]
    [InlineData("a", "b", "Ada")]
    [InlineData(null, null, "Ada")]
    public async Task Batch_ThatIsNotARetry_CreatesAnotherCertificate(string? firstKey, string? secondKey, string name)
    {
        using var campaign = await api.NewCampaignAsync();

        await PostAsync(campaign, "certificates/batch", "data.name\nAda", key: firstKey);
        await PostAsync(campaign, "certificates/batch", $"data.name\n{name}", key: secondKey);

        Assert.Equal(2, await CountCertificatesAsync(campaign));
    }

    private static (int Processed, int Total) GetProgress(JsonNode body) =>
        ((int)body["processedRows"]!, (int)body["rowCount"]!);

    private static async Task<JsonNode> PostAsync(
        TallyCampaign campaign,
        string route,
        string csv,
        HttpStatusCode expected = HttpStatusCode.OK,
        string? key = null
    )
    {
        using var request = new HttpRequestMessage(HttpMethod.Post, $"/api/campaigns/{campaign.Slug}/{route}");
        request.Content = new StringContent(csv, Encoding.UTF8, "text/csv");
        if (key is not null)
        {
            request.Headers.Add("Idempotency-Key", key);
        }

        using var response = await campaign.StaffClient.SendAsync(request, Cancellation);
        Assert.Equal(expected, response.StatusCode);
        return await response.ReadJsonAsync();
    }

    private async Task<int> CountCertificatesAsync(TallyCampaign campaign) =>
        await api.Services.GetRequiredService<TicketStore>().CountAsync(campaign.Slug, since: null, Cancellation);

    public sealed class OutageApi : TallyApi
    {
        public OutageApi() => ConfigureServices = CertificateSaveOutage.AddTo;
    }
}
