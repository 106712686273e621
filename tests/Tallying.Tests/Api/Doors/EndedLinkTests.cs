namespace Actors.Tallying.Tests.Api;

/// <summary>Tests the routes that a reader's link reaches after it has ended by itself.</summary>
public sealed class EndedLinkTests(SettlingApi api) : IClassFixture<SettlingApi>
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Link_AWeekAfterArchiving_GivesNoDataUntilTheEventIsUnarchived()
    {
        using var campaign = await api.NewCampaignAsync();
        var ticket = await campaign.NewCertificateAsync();
        var (code, _) = await campaign.GetShortCodeAndQrUrlAsync(ticket);
        var reader = await campaign.NewReaderAsync(new { enable_tallying = true, offline_roster = true });
        await campaign.PutAsync("/archive", new { isArchived = true });
        var configuration = await campaign.AnonymousClient.GetFromJsonAsync<JsonNode>(
            $"/pointage/configuration?uuid={reader}".ToUri(),
            Cancellation
        );
        var end = (DateTimeOffset)configuration!["reader"]!["linkEnd"]!["at"]!;

        await api.Clock.AdvanceToAsync(end.AddSeconds(1));

        foreach (var path in (string[])["configuration", "certificates", "readers", "snapshot", $"code/{code}"])
        {
            await AssertExpiredAsync(await GetAsync($"/pointage/{path}?uuid={reader}"));
        }

        foreach (var path in (string[])["search", "barcode", "qr-code", "peers", "walk-ins/renew"])
        {
            await AssertExpiredAsync(
                await PostAsync(campaign, $"/pointage/{path}?uuid={reader}", new { search = "Ada" })
            );
        }

        await AssertExpiredAsync(await campaign.PostSyncAsync(reader, """{"events":[],"since":""}"""));
        await AssertExpiredAsync(
            await GetAsync($"/qrcode/{campaign.Slug}/read-metadata/{reader}?certificate={ticket}")
        );
        await Assert.ThrowsAsync<InvalidOperationException>(() => ReaderPage.ConnectAsync(api, reader));
        var line = await campaign.GetAsync($"/readers/{reader}");
        Assert.Equal("ended", (string?)line["status"]);
        Assert.Equal(end.ToUnixTimeSeconds(), ((DateTimeOffset)line["linkEnd"]!).ToUnixTimeSeconds());

        await campaign.PutAsync("/archive", new { isArchived = false });
        var search = await PostAsync(campaign, $"/pointage/search?uuid={reader}", new { search = "Ada" });
        Assert.Single((await TallyCampaign.ReadDataAsync(search))["certificates"]!.AsArray());

        Task<HttpResponseMessage> GetAsync(string path) =>
            campaign.AnonymousClient.GetAsync(path.ToUri(), Cancellation);
    }

    [Fact]
    public async Task WalkIns_AfterTheEnd_AreIssuedOnlyIfTheyCameBeforeIt()
    {
        using var campaign = await api.NewCampaignAsync();
        var reader = await campaign.NewReaderAsync();
        await campaign.ChangeReaderAsync(reader, new { walkIns = true });
        await campaign.PutAsync("/archive", new { isArchived = true });
        await api.Clock.AdvanceAsync(TimeSpan.FromDays(8));
        var earlier = Guid.NewGuid().ToString();
        var later = Guid.NewGuid().ToString();
        var timestamp = api.Clock.GetUtcNow().AddDays(-2).ToUnixTimeSeconds();
        object[] walkIns =
        [
            new
            {
                certificate = earlier,
                surname = "Ada",
                timestamp,
            },
            new { certificate = later, surname = "Bob" },
        ];
        var path = $"/pointage/walk-ins?uuid={reader}";

        var outcomes = (await TallyCampaign.ReadDataAsync(await PostAsync(campaign, path, new { walkIns })))[
            "outcomes"
        ]!;
        var scan = TallyCampaign.CreateScan(earlier, at: timestamp);
        var synced = await campaign.SyncAsync(reader, new { events = new[] { scan }, since = "" });

        Assert.Equal("issued", (string?)outcomes[earlier]!["outcome"]);
        Assert.Equal("unconfirmed", (string?)outcomes[later]!["outcome"]);
        Assert.Equal("first", (string?)Assert.Single(synced["outcomes"]!.AsObject()).Value!["outcome"]);
        Assert.Empty(synced["events"]!.AsArray());
        await AssertExpiredAsync(await PostAsync(campaign, path, new { walkIns = walkIns[1..] }));
    }

    [Fact]
    public async Task Relay_AfterTheEnd_StoresOnlyEarlierScans_AndLeavesTheLinksEnded()
    {
        using var campaign = await api.NewCampaignAsync();
        var ada = await campaign.NewCertificateAsync();
        var bob = await campaign.NewCertificateAsync();
        using var north = await PeerTests.SimulatedPhone.CreateAsync(campaign, "Nord");
        using var carrier = await PeerTests.SimulatedPhone.CreateAsync(campaign, "Est");
        await campaign.PutAsync("/archive", new { isArchived = true });
        var end = api.Clock.GetUtcNow().AddDays(7);
        await api.Clock.AdvanceToAsync(end.AddHours(-2));
        var pass = (await north.SendHeartbeatAsync())["pass"];
        var earlier = north.Sign(ada, end.AddHours(-1).ToUnixTimeSeconds());
        var later = north.Sign(bob, end.AddHours(1).ToUnixTimeSeconds());
        await api.Clock.AdvanceToAsync(end.AddDays(2));

        var both = await carrier.RelayAsync([pass], [earlier, later]);
        var repeated = await carrier.RelayAsync([pass], [later]);

        Assert.Equal(["first", "unconfirmed"], both.AsObject().Select(outcome => (string?)outcome.Value));
        Assert.Equal("reader_ended", (string?)Assert.Single(repeated.AsObject()).Value);
        await AssertExpiredAsync(await campaign.PostSyncAsync(carrier.Reader, """{"events":[],"since":""}"""));
    }

    private static Task<HttpResponseMessage> PostAsync(TallyCampaign campaign, string path, object body) =>
        campaign.AnonymousClient.PostAsJsonAsync(path.ToUri(), body, Cancellation);

    private static async Task AssertExpiredAsync(HttpResponseMessage response) =>
        await TallyCampaign.AssertErrorAsync(response, HttpStatusCode.Forbidden, "reader_expired");
}
