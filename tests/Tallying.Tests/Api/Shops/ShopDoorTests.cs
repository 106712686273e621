namespace Actors.Tallying.Tests.Api;

/// <summary>Tests the doors of a campaign that follows a shop, which has sold nothing at first.</summary>
public sealed class ShopDoorTests(SharedApiFactory api) : IAsyncLifetime
{
    private FakePretix _pretix = null!;
    private TallyCampaign _campaign = null!;
    private TestDoor _door = null!;

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    private IShopGrain Shop => api.Services.GetRequiredService<IGrainFactory>().GetShopGrain(_campaign.Slug);

    public async ValueTask InitializeAsync()
    {
        _pretix = await FakePretix.StartAsync();
        _campaign = await api.NewCampaignAsync();
        _door = await TestDoor.CreateAsync(_campaign);
        Assert.Null(await Shop.ConnectAsync(_pretix.AddDevice().SetupCode));
        Assert.Null(await Shop.StartAsync(new(_pretix.Event.Slug, $"{_pretix.Event.List.Id}")));
        await Eventually.TrueAsync(async () => (await Shop.GetStatusAsync()).Stage == ShopStage.Live);
    }

    public async ValueTask DisposeAsync()
    {
        await Shop.DisconnectAsync(removesTickets: false, keepsDevice: false);
        await _pretix.DisposeAsync();
        _campaign.Dispose();
    }

    [Fact]
    public async Task FirstTicket_WithALongSignedSecret_IsFoundAtTheDoorAndTheDesk()
    {
        var configuration = await _door.GetAsync("configuration");
        Assert.Contains("hasOnlineOnly", configuration.ToJsonString(), StringComparison.Ordinal);
        var search = "==" + string.Concat(Enumerable.Repeat("Qk+/9z", 42));
        _pretix.Event.Sell("Ada Lovelace", ticket => ticket.Secret = search);

        Assert.Equal("admitted", await _door.AskAsync(await FindAsync(search)));

        using var desk = await _campaign.StaffClient.PostAsJsonAsync(
            $"/api/campaigns/{_campaign.Slug}/desk/search",
            new { search },
            Cancellation
        );
        Assert.Contains("Ada Lovelace", await desk.Content.ReadAsStringAsync(Cancellation), StringComparison.Ordinal);
    }

    [Fact]
    public async Task UnknownCodes_WhileTheShopHangs_ShareOneRequestAndAreAnswered()
    {
        var known = await _campaign.NewCertificateAsync();
        var released = new TaskCompletionSource();
        var requests = 0;
        _pretix.Fault = _ =>
        {
            Interlocked.Increment(ref requests);
            return FakePretixFault.SlowUntil(released.Task);
        };

        var lookups = Task.WhenAll(
            Enumerable.Range(0, 8).Select(_ => _campaign.LookUpBarcodeAsync(_door.Reader, FakePretixTicket.NewSecret()))
        );
        await Eventually.TrueAsync(() => Volatile.Read(ref requests) > 0);
        Assert.Equal("admitted", await _door.AskAsync(known));

        Assert.All(await lookups, response => Assert.Equal(HttpStatusCode.NotFound, response.StatusCode));
        Assert.Equal(1, requests);
        released.SetResult();
    }

    [Fact]
    public async Task Scans_InBothSystems_ConflictAndCanBeTakenBack()
    {
        var sold = _pretix.Event.Sell("Ada");
        var theirs = _pretix.Event.Scan(sold);
        var certificate = await FindAsync(sold.Secret);
        Assert.Equal("duplicate", await _door.AskAsync(certificate));
        Assert.Contains(await _door.ListAsync(), logged => (string?)logged["reader_name"] == "pretix");

        var ours = new DoorEvent(certificate, "admitted");
        await _door.SendAsync(ours);
        await Shop.RefreshAsync(readsEverything: false);
        await Eventually.TrueAsync(() => sold.Checkins.Count == 2);
        Assert.Single((await _campaign.GetAsync("/conflicts"))["items"]!.AsArray());

        _pretix.Event.Annul(sold, theirs);
        await _door.SendAsync(new(certificate, Answer: null, "undo") { Related = ours.Event });
        await Shop.RefreshAsync(readsEverything: false);
        await Eventually.TrueAsync(() => sold.Checkins.Count == 0);
        await Eventually.TrueAsync(async () => await _door.AskAsync(certificate) == "admitted");
    }

    /// <summary>On a busy machine, the synchronisation can take longer than the first lookup waits.</summary>
    private async Task<string> FindAsync(string barcode)
    {
        var start = TimeProvider.System.GetUtcNow();
        using var first = await _campaign.LookUpBarcodeAsync(_door.Reader, barcode);
        await Eventually.TrueAsync(async () => (await Shop.GetStatusAsync()).SyncedAt > start);
        var found = await TallyCampaign.ReadDataAsync(await _campaign.LookUpBarcodeAsync(_door.Reader, barcode));
        return (string)found["certificate"]!;
    }
}
