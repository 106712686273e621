namespace Actors.Tallying.Tests.Grains;

/// <summary>
/// Tests how the first scan of a certificate is chosen. The tests use the real reader and certificate grains.
/// </summary>
[Collection(nameof(SharedCluster))]
public sealed class StayTests(SharedCluster shared)
{
    [Fact]
    public async Task Sync_SecondOnlineScan_ReturnsDuplicateWithDetailsOfTheFirstScan()
    {
        await using var world = await shared.CreateWorldAsync();
        var (certificate, north, south) = (
            await world.CreateCertificateAsync(),
            await world.CreateReaderAsync("North"),
            await world.CreateReaderAsync("South")
        );
        var first = world.CreateScan(certificate);

        Assert.Equal(ScanEffect.CheckedIn, (await world.ScanAsync(north, first)).GetEffect());
        var seenAt = world.Now;
        world.AdvanceSeconds(60);
        var second = await world.ScanAsync(south, world.CreateScan(certificate));

        Assert.Equal(ScanAnswer.Duplicate, second.GetAnswer());
        Assert.Equal(new FirstScan(first.EventId, north, "North", seenAt), second.First);
    }

    [Fact]
    public async Task Sync_ResubmittedScans_ReturnTheirOriginalResults()
    {
        await using var world = await shared.CreateWorldAsync();
        var (certificate, north, south) = (
            await world.CreateCertificateAsync(),
            await world.CreateReaderAsync("North"),
            await world.CreateReaderAsync("South")
        );
        var (first, second) = (world.CreateScan(certificate), world.CreateScan(certificate, world.Now.AddSeconds(1)));
        world.AdvanceSeconds(2);
        var results = (North: await world.ScanAsync(north, first), South: await world.ScanAsync(south, second));

        await AssertRepeatableAsync("at once");
        await world.Cluster.DeactivateAllAsync();
        await AssertRepeatableAsync("after deactivation");
        await world.Cluster.RestartAsync(graceful: false);
        await AssertRepeatableAsync("after a restart");
        Assert.Equal(2, (await world.ReadScanLogAsync()).Count);

        async Task AssertRepeatableAsync(string when)
        {
            world.AdvanceSeconds(5);
            var again = await world.ScanAsync(north, first);
            Assert.True(again.Summary == results.North.Summary, when);
            Assert.Equal(Summarize(results.South), Summarize(await world.ScanAsync(south, second)));
        }
    }

    [Fact]
    public async Task Sync_ScanAlreadyUploadedByAnotherReader_ReturnsTheStoredResult()
    {
        await using var world = await shared.CreateWorldAsync();
        var (certificate, north, south) = (
            await world.CreateCertificateAsync(),
            await world.CreateReaderAsync("North"),
            await world.CreateReaderAsync("South")
        );
        var scan = world.CreateScan(certificate);
        await world.ScanAsync(north, scan);

        Assert.Equal(ScanEffect.CheckedIn, (await world.ScanAsync(south, scan)).GetEffect());
        Assert.Equal(north, Assert.Single(await world.ReadScanLogAsync()).ReaderId);
    }

    [Fact]
    public async Task Sync_EarlierOfflineScan_BecomesTheFirstScan()
    {
        await using var world = await shared.CreateWorldAsync();
        var (certificate, online, offline) = (
            await world.CreateCertificateAsync(),
            await world.CreateReaderAsync("Online"),
            await world.CreateReaderAsync("Offline")
        );
        var early = world.CreateScan(certificate);
        world.AdvanceSeconds(60);
        var late = world.CreateScan(certificate);
        await world.ScanAsync(online, late);
        world.AdvanceSeconds(600);
        var (pageOnline, _) = await ConnectedReaderPage.OpenAsync(world, online);
        var (pageOffline, _) = await ConnectedReaderPage.OpenAsync(world, offline);

        var result = await world.ScanAsync(offline, early);

        Assert.Equal(ScanEffect.Conflict, result.GetEffect());
        Assert.Equal(early.EventId, result.First!.EventId);
        var conflict = new ScanConflict(
            late.EventId,
            certificate,
            new FirstScan(early.EventId, offline, "Offline", early.ReaderTime)
        );
        Assert.Equal(conflict, (await pageOnline.WaitForPushAsync<ConflictPush>()).Conflict);
        Assert.Equal(
            conflict with
            {
                EventId = early.EventId,
            },
            (await pageOffline.WaitForPushAsync<ConflictPush>()).Conflict
        );

        var log = await world.ReadScanLogAsync();
        Assert.Equal([late.EventId, early.EventId, log[2].EventId], log.Select(e => e.EventId));
        Assert.Equal([ScanEffect.CheckedIn, ScanEffect.Conflict], log.Take(2).Select(e => e.Effect));
        Assert.Equal(
            (TallyEventType.Reorder, late.EventId, early.EventId),
            (log[2].Type, log[2].RelatedEventId, log[2].WinnerEventId)
        );

        // Resending a scan returns its original outcome, but new scans report the offline scan as the first.
        Assert.Equal(ScanEffect.CheckedIn, (await world.ScanAsync(online, late)).GetEffect());
        Assert.Equal(Summarize(result), Summarize(await world.ScanAsync(offline, early)));
        Assert.Equal(early.EventId, (await world.ScanAsync(online, world.CreateScan(certificate))).First!.EventId);
        Assert.Equal(4, (await world.ReadScanLogAsync()).Count);
    }

    [Theory]
    [InlineData(600, false)]
    [InlineData(1, true)]
    public async Task Sync_LaterOfflineScan_KeepsTheFirstScanAndReportsAConflictToBothReaders(
        int seconds,
        bool isMarkedOffline
    )
    {
        await using var world = await shared.CreateWorldAsync(siloCount: 2);
        var (certificate, online, offline) = (
            await world.CreateCertificateAsync(),
            await world.CreateReaderAsync("Online"),
            await world.CreateReaderAsync("Offline")
        );
        var first = world.CreateScan(certificate);
        await world.ScanAsync(online, first);
        world.AdvanceSeconds(60);
        var later = world.CreateScan(certificate) with { Offline = isMarkedOffline };
        world.AdvanceSeconds(seconds);
        var (pageOnline, _) = await ConnectedReaderPage.OpenAsync(world, online);
        var (pageOffline, _) = await ConnectedReaderPage.OpenAsync(world, offline);

        var result = await world.ScanAsync(offline, later);

        Assert.Equal((ScanEffect.Conflict, first.EventId), (result.GetEffect(), result.First!.EventId));
        Assert.Equal((first.EventId, first.EventId), Ids((await pageOnline.WaitForPushAsync<ConflictPush>()).Conflict));
        Assert.Equal(
            (later.EventId, first.EventId),
            Ids((await pageOffline.WaitForPushAsync<ConflictPush>()).Conflict)
        );
        Assert.Equal(2, (await world.ReadScanLogAsync()).Count);

        static (Guid, Guid) Ids(ScanConflict conflict) => (conflict.EventId, conflict.First.EventId);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Sync_TwoOfflineScansWithTheSameTime_TreatsTheLowerEventIdAsFirst(bool newcomerIsSmaller)
    {
        await using var world = await shared.CreateWorldAsync();
        var (certificate, north, south) = (
            await world.CreateCertificateAsync(),
            await world.CreateReaderAsync("North"),
            await world.CreateReaderAsync("South")
        );

        // Event IDs are unique across campaigns, so each case needs its own.
        var prefix = Guid.NewGuid().ToString()[..8];
        var small = Guid.Parse($"{prefix}-0000-4000-8000-0000000000ff");
        var large = Guid.Parse($"{prefix}-0000-4000-8000-0100000000fe");
        var offline = world.CreateScan(certificate) with { Offline = true };

        await world.ScanAsync(north, offline with { EventId = newcomerIsSmaller ? large : small });
        var newcomer = await world.ScanAsync(south, offline with { EventId = newcomerIsSmaller ? small : large });

        Assert.Equal((ScanEffect.Conflict, small), (newcomer.GetEffect(), newcomer.First!.EventId));
        Assert.Equal(newcomerIsSmaller ? 3 : 2, (await world.ReadScanLogAsync()).Count);
    }

    [Fact]
    public async Task Sync_ConcurrentReaders_ProduceOneFirstScan()
    {
        await using var world = await shared.CreateWorldAsync(siloCount: 2);
        var certificate = await world.CreateCertificateAsync();
        var readers = new List<Guid>();
        for (var i = 0; i < 20; i++)
        {
            readers.Add(await world.CreateReaderAsync($"Gate {i}"));
        }

        var results = await Task.WhenAll(
            readers.Select(reader => world.ScanAsync(reader, world.CreateScan(certificate)))
        );

        Assert.Single(results, result => result.GetEffect() == ScanEffect.CheckedIn);
        Assert.Equal(19, results.Count(result => result.GetAnswer() == ScanAnswer.Duplicate));
        Assert.Single(await world.ReadScanLogAsync(), e => e.Effect == ScanEffect.CheckedIn);
    }

    [Fact]
    public async Task Sync_RejectedScans_AreLoggedWithTheirOutcome()
    {
        await using var world = await shared.CreateWorldAsync();
        await world.Cluster.Grains.GetCampaignGrain("other").ApplyAsync(new CampaignChange("Other"));
        var reader = await world.CreateReaderAsync();
        var revoked = await world.CreateCertificateAsync();
        await world.GetCertificateGrain(revoked).RevokeAsync(world.Slug);
        var scans = new (Guid Certificate, ScanAnswer? Answer)[]
        {
            (Guid.NewGuid(), ScanAnswer.Unknown),
            (await world.CreateCertificateAsync(campaign: "other"), ScanAnswer.Foreign),
            (await world.CreateCertificateAsync(end: world.Now), ScanAnswer.Expired),
            (await world.CreateCertificateAsync(start: world.Now.AddSeconds(1)), ScanAnswer.Early),
            (revoked, ScanAnswer.Revoked),
        };
        var reports = scans.Select(scan => world.CreateScan(scan.Certificate)).ToArray();

        var results = await world.SyncAsync(reader, reports);

        Assert.Equal(scans.Select(scan => scan.Answer), results.Select(result => result.GetAnswer()));
        Assert.Equal(results.Select(Summarize), (await world.SyncAsync(reader, reports)).Select(Summarize));
        var log = await world.ReadScanLogAsync();
        Assert.Equal(
            scans.OrderBy(scan => scan.Certificate).Select(scan => scan.Answer),
            log.OrderBy(e => e.CertificateId).Select(e => e.Answer)
        );
    }

    [Fact]
    public async Task Sync_OneEventIdForTwoCertificates_AdmitsOnlyOne()
    {
        await using var world = await shared.CreateWorldAsync();
        var (reader, first, second) = (
            await world.CreateReaderAsync(),
            await world.CreateCertificateAsync(),
            await world.CreateCertificateAsync()
        );
        var scan = world.CreateScan(first);

        var together = await world.SyncAsync(reader, scan, scan with { CertificateId = second });
        var later = await world.ScanAsync(reader, scan with { CertificateId = await world.CreateCertificateAsync() });

        Assert.Single(together, result => result.GetEffect() == ScanEffect.CheckedIn);
        Assert.Single(together, result => result.GetEffect() == ScanEffect.Rejected);
        Assert.Equal(ScanEffect.Rejected, later.GetEffect());
        Assert.Single(await world.ReadScanLogAsync());
    }

    [Fact]
    public async Task Sync_CertificateCreatedAfterAScan_AdmitsOnlyLaterScans()
    {
        await using var world = await shared.CreateWorldAsync();
        var (reader, id) = (await world.CreateReaderAsync(), Guid.NewGuid());
        var early = world.CreateScan(id);
        Assert.Equal(ScanAnswer.Unknown, (await world.ScanAsync(reader, early)).GetAnswer());

        await world.GetCertificateGrain(id).SaveAsync(world.Slug, new());

        Assert.Equal(ScanAnswer.Unknown, (await world.ScanAsync(reader, early)).GetAnswer());
        Assert.Equal(ScanEffect.CheckedIn, (await world.ScanAsync(reader, world.CreateScan(id))).GetEffect());
    }

    [Fact]
    public async Task Sync_BackdatedQuestionAfterRevocation_ReturnsRevoked()
    {
        await using var world = await shared.CreateWorldAsync();
        var (certificate, north, south) = (
            await world.CreateCertificateAsync(),
            await world.CreateReaderAsync("North"),
            await world.CreateReaderAsync("South")
        );
        var before = world.CreateScan(certificate);
        world.AdvanceSeconds(1);
        var first = world.CreateScan(certificate);
        await world.ScanAsync(north, first);
        Assert.Equal(RevokeStatus.Revoked, await world.GetCertificateGrain(certificate).RevokeAsync(world.Slug));

        Assert.Equal(ScanAnswer.Revoked, (await world.ScanAsync(south, before)).GetAnswer());
        Assert.Equal(ScanEffect.CheckedIn, (await world.ScanAsync(north, first)).GetEffect());
    }

    [Fact]
    public async Task Sync_FullBatchAndAnother_AllGetAnOutcomeInAConsistentOrder()
    {
        await using var world = await shared.CreateWorldAsync();
        var (certificate, reader) = (await world.CreateCertificateAsync(), await world.CreateReaderAsync());
        world.AdvanceSeconds(10);
        var scans = Enumerable
            .Range(0, 1_100)
            .Select(i => world.CreateScan(i % 100 == 0 ? certificate : Guid.NewGuid(), world.Now.AddMilliseconds(-i)))
            .ToList();
        foreach (var part in scans.Chunk(1_000))
        {
            var results = await world.SyncAsync(reader, part);
            Assert.DoesNotContain(results, result => !result.IsConfirmed);
        }

        var log = await world.ReadScanLogAsync();
        Assert.Equal(
            scans.Select(scan => scan.EventId).Order(),
            log.Where(e => e.Type == TallyEventType.Seen).Select(e => e.EventId).Order()
        );
        var positions = log.Where(e => e.Type == TallyEventType.Seen).Select(e => e.Position).ToList();
        Assert.Equal(positions.Order().Distinct(), positions);
        Assert.Single(log, e => e.Effect == ScanEffect.CheckedIn);
    }

    private static (ScanSummary?, FirstScan?, ScanAnswer?, DateTimeOffset?) Summarize(ScanResult result) =>
        (result.Summary, result.First, result.Stored?.Answer, result.Stored?.Time);
}
