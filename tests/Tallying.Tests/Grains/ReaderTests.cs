namespace Actors.Tallying.Tests.Grains;

/// <summary>Tests reader authorization, clock correction and event listing.</summary>
public sealed class ReaderTests(SharedCluster shared) : IClassFixture<SharedCluster>
{
    [Fact]
    public async Task Sync_UnusableReader_ReturnsTheReason()
    {
        await using var world = await shared.CreateWorldAsync();
        var notTallying = await world.CreateReaderAsync(tally: false);
        var expired = await world.CreateReaderAsync(end: world.Now);
        var early = await world.CreateReaderAsync(start: world.Now.AddSeconds(1));
        var command = new SyncScans([world.CreateScan(Guid.NewGuid())], ReaderNow: null);

        Assert.Equal(
            ReaderStatus.Unknown,
            (
                await world.GetReaderGrain(Guid.NewGuid()).SyncAsync(command, TestContext.Current.CancellationToken)
            ).Status
        );
        Assert.Equal(
            ReaderStatus.NotTallying,
            (await world.GetReaderGrain(notTallying).SyncAsync(command, TestContext.Current.CancellationToken)).Status
        );
        Assert.Equal(
            ReaderStatus.Expired,
            (await world.GetReaderGrain(expired).SyncAsync(command, TestContext.Current.CancellationToken)).Status
        );
        Assert.Equal(
            ReaderStatus.Early,
            (await world.GetReaderGrain(early).SyncAsync(command, TestContext.Current.CancellationToken)).Status
        );
        Assert.Empty(await world.ReadScanLogAsync());
        world.AdvanceSeconds(1);
        Assert.Equal(
            ReaderStatus.Usable,
            (await world.GetReaderGrain(early).SyncAsync(command, TestContext.Current.CancellationToken)).Status
        );
    }

    [Fact]
    public async Task Save_OtherOrUnknownCampaign_IsRefused()
    {
        await using var world = await shared.CreateWorldAsync();
        await world.Cluster.Grains.GetCampaignGrain("other").ApplyAsync(new CampaignChange("Other"));
        var reader = await world.CreateReaderAsync();
        var command = new ReaderInfo("other", "Mine now", [], Tally: true, OfflineRoster: true, null, null);

        Assert.Equal(SaveReaderStatus.OtherCampaign, await world.GetReaderGrain(reader).SaveAsync(command));
        Assert.Equal(
            SaveReaderStatus.UnknownCampaign,
            await world.GetReaderGrain(Guid.NewGuid()).SaveAsync(command with { Campaign = "none" })
        );
        Assert.Equal("Gate", (await world.GetReaderGrain(reader).GetAsync())!.Name);
    }

    [Fact]
    public async Task Sync_ReaderClockIsWrong_CorrectsTheScanTime()
    {
        await using var world = await shared.CreateWorldAsync();
        var (certificate, reader) = (await world.CreateCertificateAsync(), await world.CreateReaderAsync());
        world.AdvanceSeconds(3600);
        var behind = TimeSpan.FromDays(-400);
        var scannedAt = world.Now.AddSeconds(-30);

        await world.SyncAsync(reader, world.Now + behind, world.CreateScan(certificate, scannedAt + behind));

        var logged = Assert.Single(await world.ReadScanLogAsync());
        Assert.Equal(
            (scannedAt, scannedAt + behind, world.Now, -behind),
            (logged.Time, logged.ReaderTime, logged.ReceivedAt, logged.Offset)
        );
    }

    [Fact]
    public async Task Sync_ScanFromTheFuture_UsesTheTimeOfReceipt()
    {
        await using var world = await shared.CreateWorldAsync();
        var (certificate, reader) = (await world.CreateCertificateAsync(), await world.CreateReaderAsync());

        await world.ScanAsync(reader, world.CreateScan(certificate, DateTimeOffset.MaxValue));

        Assert.Equal(world.Now, Assert.Single(await world.ReadScanLogAsync()).Time);
    }

    [Fact]
    public async Task Sync_BackdatedScan_CannotDisplaceTheFirstScan()
    {
        await using var world = await shared.CreateWorldAsync();
        var (certificate, honest, liar) = (
            await world.CreateCertificateAsync(),
            await world.CreateReaderAsync("Honest"),
            await world.CreateReaderAsync("Liar")
        );
        var first = world.CreateScan(certificate);
        await world.ScanAsync(honest, first);
        world.AdvanceSeconds(1);
        await world.ScanAsync(liar, world.CreateScan(Guid.NewGuid()));
        var lastSync = world.Now;
        world.AdvanceSeconds(10);

        var answer = await world.ScanAsync(liar, world.CreateScan(certificate, world.Now.AddYears(-10)));

        Assert.Equal((ScanEffect.Conflict, first.EventId), (answer.GetEffect(), answer.First!.EventId));
        Assert.Equal(lastSync, (await world.ReadScanLogAsync())[^1].Time);
    }

    [Fact]
    public async Task Sync_BackdatedScanAfterARestart_IsClampedToTheLastSync()
    {
        await using var world = await TallyWorld.StartAsync();
        var (certificate, liar) = (await world.CreateCertificateAsync(), await world.CreateReaderAsync("Liar"));
        await world.ScanAsync(liar, world.CreateScan(Guid.NewGuid()));
        world.AdvanceSeconds(10);
        await world.ScanAsync(liar, world.CreateScan(Guid.NewGuid()));
        var lastSync = world.Now;
        world.AdvanceSeconds(10);
        await world.Cluster.RestartAsync();

        await world.ScanAsync(liar, world.CreateScan(certificate, DateTimeOffset.UnixEpoch));

        Assert.Equal(lastSync, (await world.ReadScanLogAsync())[^1].Time);
    }

    [Fact]
    public async Task Sync_AfterAnotherDeviceUsedTheLink_IsLimitedByTheDevicesOwnLastSync()
    {
        await using var world = await shared.CreateWorldAsync();
        var reader = await world.CreateReaderAsync();
        world.AdvanceSeconds(600);
        var syncedAt = world.Now;
        var honest = world.CreateScan(Guid.NewGuid(), syncedAt.AddHours(1));
        var backdated = world.CreateScan(Guid.NewGuid(), syncedAt.AddSeconds(-60));
        world.Advance(TimeSpan.FromHours(3));
        await world.SyncAsync(reader);

        await world
            .GetReaderGrain(reader)
            .SyncAsync(
                new SyncScans([honest, backdated], world.Now, DeviceSyncedAt: syncedAt),
                TestContext.Current.CancellationToken
            );

        Assert.Equal([syncedAt, honest.ReaderTime], (await world.ReadScanLogAsync()).Select(e => e.Time).Order());
    }

    [Fact]
    public async Task Sync_OfAnotherDeviceAfterARestart_AwaitsTheFirstUntilItHasSentAll()
    {
        await using var world = await TallyWorld.StartAsync();
        var reader = await world.CreateReaderAsync();
        var (phone, computer) = (Guid.NewGuid(), Guid.NewGuid());
        var seenAt = world.Now;
        await world
            .Cluster.Services.GetRequiredService<CampaignStore>()
            .SaveContactsAsync(world.Slug, [new ReaderContact(reader, "", seenAt, Device: phone)]);
        await world.Cluster.RestartAsync();
        world.Advance(TimeSpan.FromDays(2));

        AwaitedDevice[] expected = [new(phone, new TimeWindow(seenAt, world.Now), WasInUse: false)];
        Assert.Equal(expected, await SyncAsync(computer, unsent: 0));
        Assert.Equal(expected, await SyncAsync(phone, unsent: 2));
        Assert.Empty(await SyncAsync(phone, unsent: 0, world.CreateScan(Guid.NewGuid())));
        Assert.Empty(await SyncAsync(computer, unsent: 0));

        async Task<AwaitedDevice[]> SyncAsync(Guid device, int unsent, params ScanReport[] scans)
        {
            var grain = world.GetReaderGrain(reader);
            var command = new SyncScans([.. scans], world.Now, Unsent: unsent, Device: device);
            await grain.SyncAsync(command, TestContext.Current.CancellationToken);
            return (await grain.GetAsync())!.AwaitedDevices ?? [];
        }
    }

    [Fact]
    public async Task Sync_SplitIntoBatches_KeepsTheScanTimes()
    {
        await using var world = await shared.CreateWorldAsync();
        var (certificate, reader) = (await world.CreateCertificateAsync(), await world.CreateReaderAsync());
        var scannedAt = world.Now;
        world.AdvanceSeconds(600);
        await world
            .GetReaderGrain(reader)
            .SyncAsync(
                new SyncScans([world.CreateScan(Guid.NewGuid(), scannedAt)], ReaderNow: null, More: true),
                TestContext.Current.CancellationToken
            );
        world.AdvanceSeconds(5);

        await world.ScanAsync(reader, world.CreateScan(certificate, scannedAt));

        Assert.Equal([scannedAt, scannedAt], (await world.ReadScanLogAsync()).Select(e => e.Time));
    }

    [Fact]
    public async Task Sync_SameEventTwiceInOneCall_IsLoggedOnce()
    {
        await using var world = await shared.CreateWorldAsync();
        var (certificate, reader) = (await world.CreateCertificateAsync(), await world.CreateReaderAsync());
        var scan = world.CreateScan(certificate);

        var answers = await world.SyncAsync(reader, scan, scan);

        Assert.All(answers, answer => Assert.Equal(ScanEffect.CheckedIn, answer.GetEffect()));
        Assert.Single(await world.ReadScanLogAsync());
    }

    [Fact]
    public async Task Sync_OneCertificateTwiceInOneCall_CountsTheEarlierScan()
    {
        await using var world = await shared.CreateWorldAsync();
        var (certificate, reader) = (await world.CreateCertificateAsync(), await world.CreateReaderAsync());
        world.AdvanceSeconds(10);
        var (later, earlier) = (world.CreateScan(certificate), world.CreateScan(certificate, world.Now.AddSeconds(-5)));

        var answers = await world.SyncAsync(reader, later, earlier);

        Assert.Equal([ScanAnswer.Duplicate, ScanAnswer.Admitted], answers.Select(answer => answer.GetAnswer()));
    }

    [Fact]
    public async Task MetadataRateLimit_WhenReached_AllowsAnotherReadAMinuteAfterTheOldestOne()
    {
        await using var world = await shared.CreateWorldAsync();
        var quota = world.Cluster.Grains.GetMetadataQuotaGrain(Guid.NewGuid());
        await quota.AcquireAsync(Guid.NewGuid());
        world.AdvanceSeconds(20);
        for (var i = 1; i < 120; i++)
        {
            Assert.Null(await quota.AcquireAsync(Guid.NewGuid()));
        }

        Assert.Equal(TimeSpan.FromSeconds(40), await quota.AcquireAsync(Guid.NewGuid()));
        world.AdvanceSeconds(40);
        Assert.Null(await quota.AcquireAsync(Guid.NewGuid()));
        Assert.Equal(TimeSpan.FromSeconds(20), await quota.AcquireAsync(Guid.NewGuid()));
    }

    [Fact]
    public async Task ReadEvents_WithoutCursor_ListsTheLastDay()
    {
        await using var world = await shared.CreateWorldAsync();
        var (north, south) = (await world.CreateReaderAsync("North"), await world.CreateReaderAsync("South"));
        await world.ScanAsync(north, world.CreateScan(Guid.NewGuid()));
        world.Advance(TimeSpan.FromHours(23));
        var recent = world.CreateScan(Guid.NewGuid());
        await world.ScanAsync(north, recent);
        world.Advance(TimeSpan.FromHours(2));
        var cancellation = TestContext.Current.CancellationToken;

        var page = await world.ReadEventsAsync(south, 0, 500);

        Assert.Equal(recent.EventId, Assert.Single(page.Events).EventId);
        Assert.Empty((await world.ReadEventsAsync(south, page.Cursor, 500)).Events);
        Assert.Equal(2, (await world.ReadEventsAsync(south, 1, 500)).Events.Length);
        Assert.Single((await world.ReadEventsAsync(south, long.MaxValue, 500)).Events);
        Assert.True((await world.ReadEventsAsync(south, 1, 1)).More);
    }
}
