namespace Actors.Grains.Tests.Tallying;

/// <summary>Tests how the reader grain handles exits, undone scans and rejected QR codes.</summary>
public sealed class ExitTests
{
    [Fact]
    public async Task Sync_EntryAfterAnExit_StartsANewVisit()
    {
        await using var world = await TallyWorld.StartAsync();
        var (certificate, door) = (await world.NewCertificateAsync(), await world.NewReaderAsync());

        Assert.Equal(ScanOutcome.First, await SubmitAsync(world, door, world.CreateScan(certificate)));
        world.AdvanceSeconds(60);
        Assert.Equal(
            ScanOutcome.Left,
            await SubmitAsync(world, door, world.CreateScan(certificate) with { Type = TallyEventType.Exit })
        );
        world.AdvanceSeconds(60);
        await world.Cluster.DeactivateAllAsync();
        Assert.Equal(ScanOutcome.First, await SubmitAsync(world, door, world.CreateScan(certificate)));

        Assert.Equal(
            [
                (TallyEventType.Seen, ScanOutcome.First),
                (TallyEventType.Exit, ScanOutcome.Left),
                (TallyEventType.Seen, ScanOutcome.First),
            ],
            (await world.ReadLogAsync()).Select(row => (row.Type, row.Outcome))
        );
    }

    [Fact]
    public async Task Sync_UndoInTheSameBatch_IsAppliedAfterItsTarget()
    {
        await using var world = await TallyWorld.StartAsync();
        var (certificate, door) = (await world.NewCertificateAsync(), await world.NewReaderAsync());
        var wrong = world.CreateScan(certificate);
        var undo = world.CreateScan(certificate) with { Type = TallyEventType.Undo, RelatedEventId = wrong.EventId };

        var results = await world.SyncAsync(door, undo, wrong);

        Assert.Equal([ScanOutcome.Undone, ScanOutcome.First], results.Select(result => result.Outcome));
        Assert.Equal(
            wrong.EventId,
            (await world.ReadLogAsync()).Single(row => row.Type == TallyEventType.Undo).RelatedEventId
        );
        Assert.Equal(ScanOutcome.Undone, await SubmitAsync(world, door, undo));
        world.AdvanceSeconds(1);
        Assert.Equal(ScanOutcome.First, await SubmitAsync(world, door, world.CreateScan(certificate)));
    }

    [Fact]
    public async Task Sync_UndoOfAnotherReadersScan_ReturnsUnknown()
    {
        await using var world = await TallyWorld.StartAsync();
        var (certificate, north, south) = (
            await world.NewCertificateAsync(),
            await world.NewReaderAsync(),
            await world.NewReaderAsync()
        );
        var scan = world.CreateScan(certificate);
        await world.ScanAsync(north, scan);
        world.AdvanceSeconds(1);

        Assert.Equal(
            ScanOutcome.Unknown,
            await SubmitAsync(world, south, CreateUndo(world, certificate, scan.EventId))
        );
        Assert.Equal(
            ScanOutcome.Unknown,
            await SubmitAsync(world, north, CreateUndo(world, await world.NewCertificateAsync(), scan.EventId))
        );
        Assert.Equal(ScanOutcome.Undone, await SubmitAsync(world, north, CreateUndo(world, certificate, scan.EventId)));
    }

    [Fact]
    public async Task Sync_RejectedCode_IsLoggedWithoutACertificateLookup()
    {
        await using var world = await TallyWorld.StartAsync();
        var door = await world.NewReaderAsync();
        var refused = world.CreateScan(Guid.Empty) with { Type = TallyEventType.Refused, Problem = ScanOutcome.Forged };

        Assert.Equal(ScanOutcome.Forged, await SubmitAsync(world, door, refused));
        Assert.Equal(ScanOutcome.Forged, await SubmitAsync(world, door, refused));

        var row = Assert.Single(await world.ReadLogAsync());
        Assert.Equal((TallyEventType.Refused, ScanOutcome.Forged), (row.Type, row.Outcome));
    }

    private static ScanReport CreateUndo(TallyWorld world, Guid certificate, Guid target) =>
        world.CreateScan(certificate) with
        {
            Type = TallyEventType.Undo,
            RelatedEventId = target,
        };

    private static async Task<ScanOutcome> SubmitAsync(TallyWorld world, Guid reader, ScanReport scan) =>
        (await world.ScanAsync(reader, scan)).Outcome;
}
