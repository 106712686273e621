namespace Actors.Tallying.Tests.Grains;

[Collection(nameof(SharedCluster))]
public sealed class CampaignEventListTests(SharedCluster shared)
{
    [Fact]
    public async Task ReadEvents_AfterTheDatabaseLostACachedScan_DoesNotListIt()
    {
        await using var world = await shared.CreateWorldAsync();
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
