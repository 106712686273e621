namespace Actors.Tallying.Tests.Api;

/// <summary>Tests that a scan cannot be backdated to before its reader was created.</summary>
public sealed class ReaderCreationTests(SharedApiFactory api)
{
    private const double UnixTimeIn2001 = 1e9;

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Sync_ScanBackdatedByANewReader_DoesNotBecomeTheFirstScan(bool byClockOffset)
    {
        using var campaign = await api.NewCampaignAsync();
        var ticket = await campaign.NewCertificateAsync();
        var (honest, backdated) = (Guid.NewGuid().ToString(), Guid.NewGuid().ToString());
        var door = await campaign.NewReaderAsync();
        await campaign.SyncAsync(door, new { events = new[] { TallyCampaign.CreateScan(ticket, honest) } });
        var scan = TallyCampaign.CreateScan(
            ticket,
            backdated,
            byClockOffset ? TallyCampaign.UnixSecondsNow : UnixTimeIn2001
        );
        var now = byClockOffset ? TallyCampaign.UnixSecondsNow + 8e8 : TallyCampaign.UnixSecondsNow;

        var response = await campaign.SyncAsync(await campaign.NewReaderAsync(), new { events = new[] { scan }, now });

        Assert.Equal(honest, (string?)response["outcomes"]![backdated]!["first"]!["event"]);
    }

    [Fact]
    public async Task SaveReader_Again_KeepsTheCreationTime()
    {
        using var campaign = await api.NewCampaignAsync();
        var before = TallyCampaign.UnixSecondsNow;
        var reader = await campaign.NewReaderAsync();
        var after = TallyCampaign.UnixSecondsNow;

        await SaveReaderAgainAsync(campaign, reader);

        Assert.InRange(await BackdateScanAndGetLoggedTimeAsync(campaign, reader), before, after);
    }

    [Fact]
    public async Task ReplaceReader_NewReader_HasItsOwnCreationTime()
    {
        using var campaign = await api.NewCampaignAsync();
        var lost = await campaign.NewOldReaderAsync();
        var before = TallyCampaign.UnixSecondsNow;

        using var replaced = await campaign.StaffClient.PostAsync(
            $"/api/campaigns/{campaign.Slug}/readers/{lost}/replace".ToUri(),
            content: null,
            Cancellation
        );

        var reader = new Uri((string)(await replaced.ReadJsonAsync())["url"]!).Segments[^1];
        Assert.InRange(await BackdateScanAndGetLoggedTimeAsync(campaign, reader), before, TallyCampaign.UnixSecondsNow);
    }

    private static async Task SaveReaderAgainAsync(TallyCampaign campaign, string reader) =>
        await TallyCampaign.ReadDataAsync(
            await campaign.StaffClient.PostAsJsonAsync(
                $"/qrcode/{campaign.Slug}/save-reader/{reader}",
                new { enable_tallying = true },
                Cancellation
            )
        );

    private static async Task<double> BackdateScanAndGetLoggedTimeAsync(TallyCampaign campaign, string reader)
    {
        var scan = TallyCampaign.CreateScan(await campaign.NewCertificateAsync(), at: UnixTimeIn2001);
        var response = await campaign.SyncAsync(reader, new { events = new[] { scan } });
        return (double)Assert.Single(response["events"]!.AsArray())!["timestamp"]!;
    }
}
