namespace Actors.Tallying.Tests.Api;

/// <summary>Tests that a client gains nothing by calling its scans resent.</summary>
public sealed class ResendLimitTests(ResendLimitTests.Fixture api) : IClassFixture<ResendLimitTests.Fixture>
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Resend_ByAReaderCreatedAfterTheEpoch_RaisesTheSpeedWarning()
    {
        using var campaign = await api.NewCampaignAsync();
        var ticket = await campaign.NewCertificateAsync();
        await StartEpochAsync();
        var reader = await campaign.NewReaderAsync();

        await ResendInventedScansAsync(campaign, reader, ticket);

        await WaitForSpeedWarningAsync(campaign);
    }

    [Fact]
    public async Task Resend_DatedBeforeASyncThatTheDatabaseKept_IsNotBackdatedAndRaisesTheSpeedWarning()
    {
        using var campaign = await api.NewCampaignAsync();
        var ticket = await campaign.NewCertificateAsync();
        var reader = await campaign.NewOldReaderAsync();
        var beforeSync = TallyCampaign.UnixSecondsNow;
        await campaign.SyncAsync(reader, new { events = new[] { TallyCampaign.CreateScan(ticket) } });
        await StartEpochAsync();

        var outcomes = await ResendInventedScansAsync(campaign, reader, ticket);

        Assert.All(outcomes, outcome => Assert.True((double)outcome.Value!["timestamp"]! > beforeSync - 1));
        await WaitForSpeedWarningAsync(campaign);
    }

    /// <summary>Sends entries that are an hour apart, which is a plausible speed for a door.</summary>
    private static async Task<JsonObject> ResendInventedScansAsync(TallyCampaign campaign, string reader, string ticket)
    {
        var events = Enumerable
            .Range(1, 12)
            .Select(hours => new DoorEvent(ticket, "admitted")
            {
                Timestamp = TallyCampaign.UnixSecondsNow - (hours * TimeSpan.SecondsPerHour),
            });
        var body = new
        {
            protocol = 2,
            resent = true,
            events,
        };
        return (await campaign.SyncAsync(reader, body))["outcomes"]!.AsObject();
    }

    private static Task WaitForSpeedWarningAsync(TallyCampaign campaign) =>
        Poll.UntilAsync(
            async () => (await campaign.GetAsync("/readers"))["items"]![0]!["speedWarningAt"] is not null,
            Cancellation
        );

    private async Task StartEpochAsync()
    {
        var epochs = api.Services.GetRequiredService<EpochStore>();
        Assert.True(await epochs.ReportMissingWriteAsync(TimeProvider.System.GetUtcNow(), Cancellation));
    }

    /// <summary>An API of its own, because an epoch affects every campaign.</summary>
    public sealed class Fixture : TallyApi
    {
        public Fixture() => Settings["Tally:MaxPassagesPerMinute"] = "4";
    }
}
