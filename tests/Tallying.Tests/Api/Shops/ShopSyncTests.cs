namespace Actors.Tallying.Tests.Api;

/// <summary>Tests what a campaign makes of a shop's data. Each test starts with a device, but no chosen list.</summary>
public sealed partial class ShopSyncTests(SharedApiFactory api) : IAsyncLifetime
{
    private FakePretix _pretix = null!;
    private TallyCampaign _campaign = null!;
    private TestDoor _door = null!;

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    private IShopGrain Shop => api.Services.GetRequiredService<IGrainFactory>().GetShopGrain(_campaign.Slug);

    private FakePretixEvent Gala => _pretix.Event;

    private object Choice => new { eventId = Gala.Slug, listId = $"{Gala.List.Id}" };

    public async ValueTask InitializeAsync()
    {
        _pretix = await FakePretix.StartAsync();
        _campaign = await api.NewCampaignAsync();
        _door = await TestDoor.CreateAsync(_campaign);
        await _campaign.PutAsync("/shop/device", new { setUpCode = _pretix.AddDevice().SetupCode });
    }

    public async ValueTask DisposeAsync()
    {
        await Shop.DisconnectAsync(removesTickets: false, keepsDevice: false);
        await _pretix.DisposeAsync();
        _campaign.Dispose();
    }

    [Fact]
    public async Task Merchandise_SoldAlone_IsNoAttendeeUnlessTheListNamesIt()
    {
        var towel = Gala.AddProduct("Towel");
        towel.IsAdmission = false;
        Gala.Sell("Ada Veld");
        var sold = Gala.Sell("Bo Kern", ticket => ticket.Product = towel);
        await ConnectAsync();
        Assert.Equal(["Ada Veld"], await ListNamesAsync());
        Assert.Single((await _campaign.GetAsync("/ticket-types"))["items"]!.AsArray());

        Gala.List.Products = [Gala.Product, towel];
        await SynchroniseAsync();

        Assert.Equal("admitted", await ScanAsync(sold.Secret));
    }

    [Theory]
    [InlineData("2027-01-01", true)]
    [InlineData("2027-01-08", false)]
    public async Task Series_ListOfOneDate_WarnsIfTheEventHasAnother(string startDate, bool warns)
    {
        await _campaign.PutAsync("", new { name = "Pottery", startDate });
        Gala.AddDate("Pottery", DateTimeOffset.UnixEpoch);
        ServeSample("checkinlists", "lists-series-other-date.json");
        var choice = new { eventId = Gala.Slug, listId = "2" };

        using var preview = await PostAsync("shop/preview", choice);
        await _campaign.PutAsync("/shop", choice);

        Assert.Equal(warns, HasWarning((await preview.ReadJsonAsync())["warnings"]!));
        Assert.Equal(warns, HasWarning((await _campaign.GetAsync("/shop"))["warnings"]!));

        static bool HasWarning(JsonNode warnings) =>
            warnings.AsArray().Any(warning => (string?)warning!["code"] == "shop_dates_differ");
    }

    [Fact]
    public async Task Connect_WithAnExpiringKeyForTheEvent_IsForbidden()
    {
        var request = new Actors.Api.Auth.CreateTokenRequest(
            "Contractor",
            ["tally.admin"],
            TimeProvider.System.GetUtcNow().AddHours(1),
            [_campaign.Slug]
        );
        using var created = await _campaign.StaffClient.PostAsJsonAsync("/api/tokens", request, Cancellation);
        using var temporary = api.CreateClientWithToken((string)(await created.ReadJsonAsync())["token"]!);
        using var permanent = await api.CreateLimitedClientAsync(_campaign.Slug, "tally.admin");
        var code = new { setUpCode = _pretix.AddDevice().SetupCode };

        using var device = await temporary.PutAsJsonAsync(GetUri("shop/device"), code, Cancellation);
        using var list = await temporary.PutAsJsonAsync(GetUri("shop"), Choice, Cancellation);
        using var allowed = await permanent.PutAsJsonAsync(GetUri("shop/device"), code, Cancellation);

        await device.ShouldBeProblemAsync(HttpStatusCode.Forbidden, "forbidden");
        await list.ShouldBeProblemAsync(HttpStatusCode.Forbidden, "forbidden");
        Assert.Equal(HttpStatusCode.NoContent, allowed.StatusCode);
    }

    private async Task ConnectAsync()
    {
        await _campaign.PutAsync("/shop", Choice);
        await WaitForStageAsync(ShopStage.Live);
    }

    private Task WaitForStageAsync(ShopStage stage) =>
        Eventually.TrueAsync(async () => (await Shop.GetStatusAsync()).Stage == stage);

    /// <summary>Waits for two polls, because the first may have begun before the test's change.</summary>
    private async Task SynchroniseAsync()
    {
        for (var poll = 0; poll < 2; poll++)
        {
            var start = TimeProvider.System.GetUtcNow();
            await Shop.RefreshAsync(readsEverything: false);
            await Eventually.TrueAsync(async () =>
                await Shop.GetStatusAsync() is var status
                && (status.Failure is not null || (status.Stage == ShopStage.Live && status.SyncedAt > start))
            );
        }
    }

    private Task ChangeAsync(FakePretixTicket ticket, Action<FakePretixTicket> change)
    {
        Gala.Change(ticket, change);
        return SynchroniseAsync();
    }

    private void Serve(string route, string body) =>
        _pretix.Fault = request =>
            request.Url.AbsolutePath.EndsWith($"/{route}/", StringComparison.Ordinal)
                ? new() { Answer = new(200, body, ("X-Page-Generated", $"{TimeProvider.System.GetUtcNow():O}")) }
                : null;

    private void ServeSample(string route, string file) =>
        Serve(route, Encoding.UTF8.GetString(SampleFiles.Read($"pretix/{file}")));

    private async Task<string?> FindAsync(string barcode)
    {
        using var response = await _campaign.LookUpBarcodeAsync(_door.Reader, barcode);
        return response.IsSuccessStatusCode ? (string?)(await response.ReadJsonAsync())["data"]!["certificate"] : null;
    }

    private async Task<string?> ScanAsync(string barcode) =>
        await FindAsync(barcode) is { } certificate ? await _door.AskAsync(certificate) : "unknown";

    private async Task<IEnumerable<string?>> ListNamesAsync() =>
        (await _campaign.GetAsync("/certificates"))["items"]!.AsArray().Select(item => (string?)item!["name"]);

    private Task<HttpResponseMessage> PostAsync(string path, object body) =>
        _campaign.StaffClient.PostAsJsonAsync(GetUri(path), body, Cancellation);

    private Uri GetUri(string path) => $"/api/campaigns/{_campaign.Slug}/{path}".ToUri();
}
