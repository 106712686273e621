namespace Actors.Tallying.Tests.Api;

/// <summary>
/// Tests that one phone's failed attempts do not block other phones. All phones at a venue share one IP address.
/// </summary>
public sealed class SharedIpAddressTests : IClassFixture<SharedIpAddressTests.Fixture>
{
    private readonly TallyApi _api;

    public SharedIpAddressTests(Fixture fixture)
    {
        fixture.Clock.ExpireFailedAttempts();
        _api = fixture.Api;
    }

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task KnownReader_AtARateLimitedAddress_IsServedOnEveryRoute()
    {
        using var campaign = await _api.NewCampaignAsync();
        var reader = await campaign.NewReaderAsync();
        var certificate = await campaign.NewCertificateAsync();
        HttpStatusCode[] expected = [HttpStatusCode.NotFound, HttpStatusCode.NotFound, HttpStatusCode.TooManyRequests];
        foreach (var status in expected)
        {
            Assert.Equal(status, await GetStatusAsync(campaign, $"/pointage/configuration?uuid={Guid.NewGuid()}"));
        }

        Assert.Equal(HttpStatusCode.OK, await GetStatusAsync(campaign, $"/pointage/configuration?uuid={reader}"));
        Assert.Equal(HttpStatusCode.OK, await GetStatusAsync(campaign, $"/pointage/certificates?uuid={reader}"));
        Assert.Equal(
            HttpStatusCode.OK,
            await GetStatusAsync(campaign, $"/qrcode/{campaign.Slug}/open-reader/{reader}")
        );
        Assert.Equal(
            HttpStatusCode.OK,
            await GetStatusAsync(campaign, (await campaign.GetShortCodeAndQrUrlAsync(certificate)).Picture.PathAndQuery)
        );
        await campaign.SyncAsync(reader, new { events = new[] { TallyCampaign.CreateScan(certificate) }, since = 0 });
    }

    [Fact]
    public async Task ShortCodes_ManyWrongOnesFromOneReader_RateLimitOnlyThatReader()
    {
        using var campaign = await _api.NewCampaignAsync();
        var clumsy = await campaign.NewReaderAsync();
        var other = await campaign.NewReaderAsync();
        var (code, _) = await campaign.GetShortCodeAndQrUrlAsync(await campaign.NewCertificateAsync());
        HttpStatusCode[] expected = [HttpStatusCode.NotFound, HttpStatusCode.NotFound, HttpStatusCode.TooManyRequests];
        foreach (var status in expected)
        {
            Assert.Equal(status, await GetStatusAsync(campaign, $"/pointage/code/00000000?uuid={clumsy}"));
        }

        // A correct code is rejected too. Otherwise, an attacker could keep guessing until one succeeded.
        Assert.Equal(
            HttpStatusCode.TooManyRequests,
            await GetStatusAsync(campaign, $"/pointage/code/{code}?uuid={clumsy}")
        );
        Assert.Equal(HttpStatusCode.OK, await GetStatusAsync(campaign, $"/pointage/code/{code}?uuid={other}"));
        Assert.Equal(HttpStatusCode.OK, await GetStatusAsync(campaign, $"/pointage/configuration?uuid={clumsy}"));
    }

    [Fact]
    public async Task Barcodes_ManyUnknownOnesFromOneReader_BlockOnlyThatReadersBarcodes()
    {
        const string barcode = "4006381333931";
        using var campaign = await _api.NewCampaignAsync();
        var attacker = await campaign.NewReaderAsync();
        var other = await campaign.NewReaderAsync();
        var certificate = await campaign.NewCertificateAsync(new { barcodes = (string[])[barcode] });
        var guesses = Enumerable.Range(0, 100).Select(i => TallyCampaign.CreateBarcodeScan($"4006381333{i:000}"));
        object[] events = [.. guesses, TallyCampaign.CreateBarcodeScan(barcode), TallyCampaign.CreateScan(certificate)];

        var synced = await campaign.SyncAsync(attacker, new { events });

        // The correct barcode is not confirmed either. Otherwise, an attacker could keep guessing.
        string?[] expected = [.. Enumerable.Repeat("unknown", 20), .. Enumerable.Repeat("unconfirmed", 81), "first"];
        Assert.Equal(expected, synced["outcomes"]!.AsObject().Select(pair => (string?)pair.Value!["outcome"]));
        Assert.DoesNotContain(synced["outcomes"]!.AsObject(), pair => pair.Value!["certificate"] is not null);
        using var blocked = await campaign.LookUpBarcodeAsync(attacker, barcode);
        Assert.Equal(HttpStatusCode.TooManyRequests, blocked.StatusCode);
        await TallyCampaign.ReadDataAsync(await campaign.LookUpBarcodeAsync(other, barcode));

        // A client with a numeric cursor would take any successful response for a confirmation.
        using var overHttp = await campaign.AnonymousClient.PostAsJsonAsync(
            $"/pointage/?uuid={attacker}".ToUri(),
            new { events = events[100..101], since = 0 },
            Cancellation
        );
        Assert.Equal(HttpStatusCode.ServiceUnavailable, overHttp.StatusCode);
    }

    [Fact]
    public async Task Get_WithManyWrongTokens_Returns429WithRetryAfterExceptOnPublicRoutes()
    {
        using var client = _api.CreateClientWithToken("act_wrong");
        await client.GetAsync("/api/tokens".ToUri(), Cancellation);
        await client.GetAsync("/api/tokens".ToUri(), Cancellation);
        using var response = await client.GetAsync("/api/tokens".ToUri(), Cancellation);

        await response.ShouldBeProblemAsync(HttpStatusCode.TooManyRequests, "too_many_misses");
        Assert.True(response.Headers.RetryAfter!.Delta > TimeSpan.Zero);
        Assert.Equal(HttpStatusCode.OK, (await client.GetAsync("/healthz".ToUri(), Cancellation)).StatusCode);
    }

    [Fact]
    public async Task GetCampaignKeys_AfterManyUnknownSlugs_RateLimitsOnlyUnknownSlugs()
    {
        using var campaign = await _api.NewCampaignAsync();
        var statuses = new List<int>();

        foreach (var slug in (string[])["a1", "a2", "a3", campaign.Slug])
        {
            using var response = await campaign.AnonymousClient.GetAsync(
                $"/api/campaigns/{slug}/keys".ToUri(),
                Cancellation
            );
            statuses.Add((int)response.StatusCode);
        }

        Assert.Equal([404, 404, 429, 200], statuses);
    }

    private static async Task<HttpStatusCode> GetStatusAsync(TallyCampaign campaign, string path)
    {
        using var response = await campaign.AnonymousClient.GetAsync(path.ToUri(), Cancellation);
        Assert.Equal(response.StatusCode == HttpStatusCode.TooManyRequests, response.Headers.RetryAfter is not null);
        return response.StatusCode;
    }

    public sealed class Fixture : IAsyncLifetime
    {
        public Fixture() =>
            Api = new TallyApi { ConfigureServices = Clock.RegisterServices, Settings = { ["Limits:Misses"] = "2" } };

        public TallyApi Api { get; }

        internal FrozenLimiterClock Clock { get; } = new();

        public async ValueTask InitializeAsync() => await Api.StartAsync();

        public ValueTask DisposeAsync() => Api.DisposeAsync();
    }
}
