namespace Actors.Tallying.Tests.Grains;

/// <summary>Tests how the reader grain handles exits, undone scans and rejected QR codes.</summary>
[Collection(nameof(SharedCluster))]
public sealed class ExitTests(SharedCluster shared)
{
    [Fact]
    public async Task Sync_EntryAfterAnExit_StartsANewVisit()
    {
        await using var world = await shared.CreateWorldAsync();
        var (certificate, door) = (await world.CreateCertificateAsync(), await world.CreateReaderAsync());

        Assert.Equal(ScanEffect.CheckedIn, await SubmitScanAsync(world, door, world.CreateScan(certificate)));
        world.AdvanceSeconds(60);
        Assert.Equal(
            ScanEffect.CheckedOut,
            await SubmitScanAsync(world, door, world.CreateScan(certificate) with { Type = TallyEventType.Exit })
        );
        world.AdvanceSeconds(60);
        await world.Cluster.DeactivateAllAsync();
        Assert.Equal(ScanEffect.CheckedIn, await SubmitScanAsync(world, door, world.CreateScan(certificate)));

        Assert.Equal(
            [
                (TallyEventType.Seen, ScanEffect.CheckedIn),
                (TallyEventType.Exit, ScanEffect.CheckedOut),
                (TallyEventType.Seen, ScanEffect.CheckedIn),
            ],
            (await world.ReadScanLogAsync()).Select(row => (row.Type, row.Effect))
        );
    }

    [Fact]
    public async Task Sync_UndoListedBeforeItsScanInOneBatch_IsAppliedAfterThatScan()
    {
        await using var world = await shared.CreateWorldAsync();
        var (certificate, door) = (await world.CreateCertificateAsync(), await world.CreateReaderAsync());
        var wrong = world.CreateScan(certificate);
        var undo = world.CreateScan(certificate) with { Type = TallyEventType.Undo, RelatedEventId = wrong.EventId };

        var results = await world.SyncAsync(door, undo, wrong);

        Assert.Equal([ScanEffect.CheckInUndone, ScanEffect.CheckedIn], results.Select(result => result.GetEffect()));
        Assert.Equal(
            wrong.EventId,
            (await world.ReadScanLogAsync()).Single(row => row.Type == TallyEventType.Undo).RelatedEventId
        );
        Assert.Equal(ScanEffect.CheckInUndone, await SubmitScanAsync(world, door, undo));
        world.AdvanceSeconds(1);
        Assert.Equal(ScanEffect.CheckedIn, await SubmitScanAsync(world, door, world.CreateScan(certificate)));
    }

    [Fact]
    public async Task Sync_UndoOfAnotherReadersScan_ReturnsUnknown()
    {
        await using var world = await shared.CreateWorldAsync();
        var (certificate, north, south) = (
            await world.CreateCertificateAsync(),
            await world.CreateReaderAsync(),
            await world.CreateReaderAsync()
        );
        var scan = world.CreateScan(certificate);
        await world.ScanAsync(north, scan);
        world.AdvanceSeconds(1);

        Assert.Equal(
            ScanEffect.Rejected,
            await SubmitScanAsync(world, south, CreateUndo(world, certificate, scan.EventId))
        );
        Assert.Equal(
            ScanEffect.Rejected,
            await SubmitScanAsync(world, north, CreateUndo(world, await world.CreateCertificateAsync(), scan.EventId))
        );
        Assert.Equal(
            ScanEffect.CheckInUndone,
            await SubmitScanAsync(world, north, CreateUndo(world, certificate, scan.EventId))
        );
    }

    [Fact]
    public async Task Sync_QrCodeRejectedByTheReader_IsLoggedWithoutACertificateLookup()
    {
        await using var world = await shared.CreateWorldAsync();
        var door = await world.CreateReaderAsync();
        var refused = world.CreateScan(Guid.Empty) with { Type = TallyEventType.Refused, Answer = ScanAnswer.Forged };

        Assert.Equal(ScanAnswer.Forged, (await world.ScanAsync(door, refused)).GetAnswer());
        Assert.Equal(ScanAnswer.Forged, (await world.ScanAsync(door, refused)).GetAnswer());

        var row = Assert.Single(await world.ReadScanLogAsync());
        Assert.Equal((TallyEventType.Refused, ScanAnswer.Forged), (row.Type, row.Answer));
    }

    private static ScanReport CreateUndo(TallyWorld world, Guid certificate, Guid target) =>
        world.CreateScan(certificate) with
        {
            Type = TallyEventType.Undo,
            RelatedEventId = target,
        };

    private static async Task<ScanEffect> SubmitScanAsync(TallyWorld world, Guid reader, ScanReport scan) =>
        (await world.ScanAsync(reader, scan)).GetEffect();
}
