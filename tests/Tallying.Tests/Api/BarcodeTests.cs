namespace Actors.Tallying.Tests.Api;

/// <summary>Tests the barcodes of other ticket shops, which are aliases of certificates.</summary>
public sealed class BarcodeTests(SharedApiFactory api)
{
    private const string Strong = "zzndgffgyw4tdgcacx6bb3bgemq69cxj";
    private const string Ean = "4006381333931";

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    private IGrainFactory GrainFactory => api.Services.GetRequiredService<IGrainFactory>();

    [Fact]
    public async Task Save_WithBarcodes_KeepsTheQrCodeAndRaisesTheRevisionOnlyForAChange()
    {
        using var campaign = await api.NewCampaignAsync();
        var id = await campaign.NewCertificateAsync(new { });
        var grain = GrainFactory.GetCertificateGrain(Guid.Parse(id));
        var original = (await grain.GetAsync())!;

        await SaveAsync(campaign, id, Strong, Ean);
        await SaveAsync(campaign, id, Ean, $" {Strong} ", Ean);

        var saved = (await grain.GetAsync())!;
        Assert.Equal((original.QrText, original.Revision + 1), (saved.QrText, saved.Revision));
        await TallyCampaign.ReadDataAsync(await PostAsync(campaign, id, new { data = new { name = "Ada" } }));
        Assert.Equal(2, (int)(await campaign.GetAsync($"/certificates/{id}"))["barcodeCount"]!);
    }

    [Fact]
    public async Task Save_GuessableBarcode_HasAHintUntilTheCampaignAllowsItOffline()
    {
        using var campaign = await api.NewCampaignAsync();
        var id = Guid.NewGuid().ToString();
        Assert.Null((await SaveAsync(campaign, id, Strong))["barcode_hint"]);
        Assert.NotNull((await SaveAsync(campaign, id, Ean))["barcode_hint"]);

        await campaign.PutAsync("", new { name = "The fair", offlineGuessableBarcodes = true });
        await campaign.PutAsync("", new { name = "The fair", offlineRoster = true });

        Assert.True((bool)(await campaign.GetAsync(""))["offlineGuessableBarcodes"]!);
        Assert.Null((await SaveAsync(campaign, id, Ean))["barcode_hint"]);
    }

    [Theory]
    [InlineData("""["abc"]""")]
    [InlineData("[4006381333931]")]
    [InlineData("""["aaaa","bbbb","cccc","dddd","eeee","ffff"]""")]
    public async Task Save_InvalidBarcodes_IsRejected(string barcodes)
    {
        using var campaign = await api.NewCampaignAsync();

        var response = await PostAsync(campaign, "", new { barcodes = JsonNode.Parse(barcodes) });

        await TallyCampaign.AssertErrorAsync(response, HttpStatusCode.BadRequest, "invalid");
    }

    [Fact]
    public async Task Save_SameBarcodeConcurrently_SucceedsOnceAndAgainAfterItIsRemoved()
    {
        using var campaign = await api.NewCampaignAsync();
        var reader = await campaign.NewReaderAsync();
        var ids = Enumerable.Range(0, 8).Select(_ => Guid.NewGuid().ToString()).ToList();

        var responses = await Task.WhenAll(ids.Select(id => PostAsync(campaign, id, WithBarcodes(Strong))));

        var winner = Assert.Single(ids.Zip(responses), pair => pair.Second.IsSuccessStatusCode).First;
        foreach (var response in responses.Where(candidate => !candidate.IsSuccessStatusCode))
        {
            await TallyCampaign.AssertErrorAsync(response, HttpStatusCode.Conflict, "barcode_taken");
        }

        Assert.Equal(winner, await LookUpAsync(campaign, reader, Strong));
        await SaveAsync(campaign, winner);
        var removed = await campaign.LookUpBarcodeAsync(reader, Strong);
        await TallyCampaign.AssertErrorAsync(removed, HttpStatusCode.NotFound, "code_unknown");
        var next = await campaign.NewCertificateAsync(WithBarcodes(Strong));
        Assert.Equal(next, await LookUpAsync(campaign, reader, Strong));
    }

    [Fact]
    public async Task QrText_SentAsBarcodeOrCertificate_IsRefusedWithAdvice()
    {
        const string QrText = "AC1:6BF";
        const string Advice = "send the UUID in its claim 7";
        using var campaign = await api.NewCampaignAsync();
        var reader = await campaign.NewReaderAsync();

        var asBarcode = await ScanAsync(campaign, reader, TallyCampaign.CreateBarcodeScan(QrText));
        using var lookup = await campaign.LookUpBarcodeAsync(reader, QrText);
        using var asCertificate = await campaign.StaffClient.PostAsJsonAsync(
            $"/pointage/?uuid={reader}".ToUri(),
            new { events = new[] { TallyCampaign.CreateScan(QrText) } },
            Cancellation
        );

        Assert.Equal("unknown", (string?)asBarcode["answer"]);
        Assert.Contains(Advice, (string?)asBarcode["hint"], StringComparison.Ordinal);
        Assert.Contains(Advice, (string?)(await lookup.ReadJsonAsync())["err_desc"], StringComparison.Ordinal);
        Assert.Contains(Advice, (string?)(await asCertificate.ReadJsonAsync())["err_desc"], StringComparison.Ordinal);
    }

    [Fact]
    public async Task Sync_Barcode_IsAScanOfItsCertificate()
    {
        using var campaign = await api.NewCampaignAsync();
        var reader = await campaign.NewReaderAsync();
        var id = await campaign.NewCertificateAsync(WithBarcodes(Strong, "036000291452"));
        var scan = TallyCampaign.CreateBarcodeScan(Strong);
        await using var page = await ReaderPage.ConnectAsync(api, reader);

        var first = await ScanAsync(campaign, reader, scan);
        var retry = await ScanAsync(campaign, reader, scan);
        var byQrCode = await ScanAsync(campaign, reader, TallyCampaign.CreateScan(id));
        var (byHub, _) = await page.CallHubMethodAsync("Scan", TallyCampaign.CreateBarcodeScan("0036000291452"));

        Assert.Equal($"first {id}", Describe(first));
        Assert.Equal($"first {id}", Describe(retry));
        Assert.Equal("duplicate ", Describe(byQrCode));
        Assert.Equal($"duplicate {id}", Describe(byHub!));
    }

    [Theory]
    [InlineData(Strong)]
    [InlineData("ab-cd")]
    [InlineData("")]
    public async Task Sync_ForeignOrUnknownBarcode_IsLoggedOnceAsARefusal(string barcode)
    {
        using var campaign = await api.NewCampaignAsync();
        using var other = await api.NewCampaignAsync();
        await other.NewCertificateAsync(WithBarcodes(Strong));
        await campaign.NewCertificateAsync(WithBarcodes("AB-CD"));
        var reader = await campaign.NewReaderAsync();
        var scan = TallyCampaign.CreateBarcodeScan(barcode);

        var outcome = await ScanAsync(campaign, reader, scan);
        var retry = await ScanAsync(campaign, reader, scan);

        Assert.Equal("unknown ", Describe(outcome));
        Assert.Equal("unknown", (string?)outcome["answer"]);
        Assert.Equal(outcome.ToJsonString(), retry.ToJsonString());
        var logged = Assert.Single((await campaign.GetAsync("/events"))["items"]!.AsArray())!;
        Assert.Equal("refused", (string?)logged["type"]);
        Assert.Equal(Guid.Empty.ToString(), (string?)logged["certificateId"]);
    }

    [Fact]
    public async Task Sync_BarcodeOfAReplacedTicket_IsRevoked()
    {
        using var campaign = await api.NewCampaignAsync();
        var reader = await campaign.NewReaderAsync();
        var lost = await campaign.NewCertificateAsync(WithBarcodes(Strong));

        var replacement = await GrainFactory.GetTicketReplacementGrain(Guid.Parse(lost)).ReplaceAsync(campaign.Slug);

        var outcome = await ScanAsync(campaign, reader, TallyCampaign.CreateBarcodeScan(Strong));
        Assert.Equal($"revoked {lost}", Describe(outcome));
        Assert.Equal(0, (int)(await campaign.GetAsync($"/certificates/{replacement}"))["barcodeCount"]!);
    }

    [Fact]
    public async Task Responses_AfterSavesAndScans_ContainNoBarcodeAndNoHash()
    {
        using var campaign = await api.NewCampaignAsync();
        var reader = await campaign.NewReaderAsync();
        var id = Guid.NewGuid().ToString();
        var secret = (await api.Services.GetRequiredService<CertificateSecrets>().FindAsync(campaign.Slug))!;
        object[] events = [TallyCampaign.CreateBarcodeScan(Strong), TallyCampaign.CreateBarcodeScan(Ean)];
        var staffUrl = $"/qrcode/{campaign.Slug}/get-certificate/{id}".ToUri();

        var saved = await SaveAsync(campaign, id, Strong);
        using var taken = await PostAsync(campaign, "", WithBarcodes(Strong));
        object[] responses =
        [
            saved,
            await taken.Content.ReadAsStringAsync(Cancellation),
            await campaign.SyncAsync(reader, new { events, protocol = 2 }),
            await TallyCampaign.ReadDataAsync(await campaign.LookUpBarcodeAsync(reader, Strong)),
            await campaign.StaffClient.GetStringAsync(staffUrl, Cancellation),
            await campaign.GetAsync($"/certificates/{id}"),
            await campaign.GetAsync("/events"),
            await campaign.StaffClient.GetStringAsync("/api/audit?descending=true".ToUri(), Cancellation),
        ];

        Assert.Equal(1, (int)saved["barcode_count"]!);
        var text = string.Join('\n', responses);
        string[] secrets = [Strong, Ean, secret.HashBarcode(Strong).Value, secret.HashBarcode(Ean).Value];
        Assert.All(secrets, value => Assert.DoesNotContain(value, text, StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("text/csv", "barcodes\n[)>06-1\n\"[\"\"aaaa\"\",\"\"bbbb\"\"]\"\nccc\n")]
    [InlineData("application/json", """[{"barcodes":["[)>06-1"]},{"barcodes":["aaaa","bbbb"]},{"barcodes":["c"]}]""")]
    public async Task Batch_WithBarcodes_SavesTheValidRows(string type, string body)
    {
        using var campaign = await api.NewCampaignAsync();
        var reader = await campaign.NewReaderAsync();

        using var response = await campaign.StaffClient.PostAsync(
            $"/api/campaigns/{campaign.Slug}/certificates/batch".ToUri(),
            TallyCampaign.CreateJsonContent(body, type),
            Cancellation
        );

        var report = await response.ReadJsonAsync();
        var rows = report["certificates"]!.AsArray();
        Assert.Equal([1, 2], rows.Select(row => (int)row!["barcodeCount"]!));
        Assert.Equal(1, (int)report["refusedCount"]!);
        Assert.NotNull(report["barcodeHint"]);
        Assert.Equal((string?)rows[0]!["id"], await LookUpAsync(campaign, reader, "[)>06-1"));
    }

    private static object WithBarcodes(params string[] barcodes) => new { barcodes };

    private static string Describe(JsonNode outcome) => $"{outcome["outcome"]} {outcome["certificate"]}";

    private static Task<HttpResponseMessage> PostAsync(TallyCampaign campaign, string id, object body) =>
        campaign.StaffClient.PostAsJsonAsync(
            $"/qrcode/{campaign.Slug}/save-certificate/{id}".ToUri(),
            body,
            Cancellation
        );

    private static async Task<JsonNode> SaveAsync(TallyCampaign campaign, string id, params string[] barcodes) =>
        await TallyCampaign.ReadDataAsync(await PostAsync(campaign, id, WithBarcodes(barcodes)));

    private static async Task<string?> LookUpAsync(TallyCampaign campaign, string reader, string barcode) =>
        (string?)(await TallyCampaign.ReadDataAsync(await campaign.LookUpBarcodeAsync(reader, barcode)))["certificate"];

    private static async Task<JsonNode> ScanAsync(TallyCampaign campaign, string reader, object scan)
    {
        var synced = await campaign.SyncAsync(reader, new { events = new[] { scan } });
        return Assert.Single(synced["outcomes"]!.AsObject()).Value!;
    }
}
