namespace Actors.Tallying.Tests.Grains;

public sealed class CampaignEventListTests
{
    [Fact]
    public async Task ReadEvents_AfterTheDatabaseLostACachedScan_DoesNotListIt()
    {
        await using var world = await TallyWorld.StartAsync();
        var reader = await world.CreateReaderAsync();
        var lost = world.CreateScan(await world.CreateCertificateAsync());
        var kept = world.CreateScan(await world.CreateCertificateAsync());
        await world.SyncAsync(reader, lost, kept);

        await world
            .Cluster.Services.GetRequiredService<Tables>()
            .WriteAsync(
                "DELETE FROM tally_event WHERE event_id = @eventId",
                new { eventId = lost.EventId },
                TestContext.Current.CancellationToken
            );

        Assert.Equal(kept.EventId, Assert.Single(await world.ReadScanLogAsync()).EventId);
    }
}
