namespace Actors.Printing.Tests.Grains;

/// <summary>Tests that a member gets reserved quota back even if the first attempt to release it fails.</summary>
[Collection(SharedClusterCollection.Name)]
public sealed class SheetReleaseTests(SharedCluster shared)
{
    [Fact]
    public async Task QuotaReservation_WhenItsReleaseFails_ExpiresWithinMinutes()
    {
        var world = await shared.CreateWorldAsync();
        world.Faults.FailNextCall(world.Quota, nameof(IPrintQuotaGrain.ReleaseAsync));
        await Assert.ThrowsAsync<InvalidOperationException>(() => world.File.FetchForPrintingAsync(world.TerminalId));

        world.Cluster.Clock.Advance(TimeSpan.FromMinutes(3));

        Assert.Equal(0, await world.Quota.GetReservedSheetsAsync());
    }

    [Fact]
    public async Task CancelJob_WhenTheQuotaReleaseFails_RetriesItOnTheNextTerminalChange()
    {
        var world = await shared.CreateWorldAsync();
        var job = world.CreatePrintRequest();
        await world.Quota.ReserveAsync([new SheetReservation(job.Files[0].Print, PrintWorld.SheetsInFile)]);
        await world.Terminal.QueueJobAsync(job);
        world.Faults.FailNextCall(world.Quota, nameof(IPrintQuotaGrain.ReleaseAsync));
        _ = await Record.ExceptionAsync(() => world.Terminal.CancelJobAsync(job.Id));
        Assert.Equal(PrintWorld.SheetsInFile, await world.Quota.GetReservedSheetsAsync());
        await world.Cluster.DeactivateAllAsync();

        var screen = new TerminalScreen();
        await world.Terminal.ConnectAsync(
            new ConnectTerminal(Guid.NewGuid(), IsRepeated: false, TerminalAbilities.None),
            world.Cluster.Grains.CreateObjectReference<ITerminalObserver>(screen)
        );

        Assert.Equal(0, await world.Quota.GetReservedSheetsAsync());
        GC.KeepAlive(screen);
    }
}
