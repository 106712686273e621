namespace Actors.Tallying.Tests.Grains;

/// <summary>
/// Tests storage failures at each step of a scan. Confirmed results are durable, unconfirmed scans can be retried, and
/// no scan counts twice.
/// </summary>
[Collection(nameof(SharedCluster))]
public sealed class FaultTests(SharedCluster shared)
{
    [Fact]
    public async Task Sync_ScanLogWriteFails_ReturnsUnconfirmed_AndSucceedsOnRetry()
    {
        await using var world = await shared.CreateWorldAsync();
        var (certificate, reader) = (await world.CreateCertificateAsync(), await world.CreateReaderAsync());
        var scan = world.CreateScan(certificate);

        shared.Faults.ShouldFailLogAppend = true;
        var answer = await world.ScanAsync(reader, scan);
        Assert.False(answer.IsConfirmed);
        Assert.Null(answer.First);
        shared.Faults.ShouldFailLogAppend = false;

        Assert.Empty(await world.ReadScanLogAsync());
        Assert.Equal(
            (ScanEffect.CheckedIn, scan.EventId),
            GetEffectAndFirstScanId(await world.ScanAsync(reader, scan))
        );
    }

    [Fact]
    public async Task Sync_CommitResponseLost_RetryReturnsTheStoredResult()
    {
        await using var world = await shared.CreateWorldAsync();
        var (certificate, north, south) = (
            await world.CreateCertificateAsync(),
            await world.CreateReaderAsync("North"),
            await world.CreateReaderAsync("South")
        );
        var scan = world.CreateScan(certificate);
        shared.Faults.ShouldFailAfterLogAppend = true;
        Assert.False((await world.ScanAsync(north, scan)).IsConfirmed);
        shared.Faults.ShouldFailAfterLogAppend = false;
        world.AdvanceSeconds(1);

        Assert.Equal(
            (ScanEffect.None, scan.EventId),
            GetEffectAndFirstScanId(await world.ScanAsync(south, world.CreateScan(certificate)))
        );
        Assert.Equal((ScanEffect.CheckedIn, scan.EventId), GetEffectAndFirstScanId(await world.ScanAsync(north, scan)));
        Assert.Equal(2, (await world.ReadScanLogAsync()).Count);
    }

    [Fact]
    public async Task Sync_EarlierScanRetriedAfterALostResponse_IsLoggedOnce()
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
        shared.Faults.ShouldFailAfterLogAppend = true;
        await world.ScanAsync(offline, early);
        shared.Faults.ShouldFailAfterLogAppend = false;
        await world.Cluster.RestartAsync(graceful: false);

        Assert.Equal(
            (ScanEffect.Conflict, early.EventId),
            GetEffectAndFirstScanId(await world.ScanAsync(offline, early))
        );

        var reorder = Assert.Single(await world.ReadScanLogAsync(), e => e.Type == TallyEventType.Reorder);
        Assert.Equal((late.EventId, early.EventId), (reorder.RelatedEventId, reorder.WinnerEventId));
    }

    [Fact]
    public async Task Sync_OneCertificateUnreadable_DoesNotBlockOthers()
    {
        await using var world = await shared.CreateWorldAsync();
        var reader = await world.CreateReaderAsync();
        var (good, bad) = (await world.CreateCertificateAsync(), Guid.NewGuid());
        shared.Faults.UnreadableCertificateId = bad;

        var answers = await world.SyncAsync(
            reader,
            world.CreateScan(good),
            world.CreateScan(bad),
            world.CreateScan(Guid.NewGuid())
        );

        Assert.Equal([ScanAnswer.Admitted, null, ScanAnswer.Unknown], answers.Select(answer => answer.Summary?.Answer));
    }

    [Fact]
    public async Task Sync_UnconfirmedScan_KeepsItsTimeOnRetry()
    {
        await using var world = await shared.CreateWorldAsync();
        var (reader, bad) = (await world.CreateReaderAsync(), Guid.NewGuid());
        var scan = world.CreateScan(bad);
        world.AdvanceSeconds(60);
        shared.Faults.UnreadableCertificateId = bad;
        await world.SyncAsync(reader, scan, world.CreateScan(Guid.NewGuid()));
        shared.Faults.UnreadableCertificateId = null;
        world.AdvanceSeconds(60);

        await world.ScanAsync(reader, scan);

        Assert.Equal(scan.ReaderTime, (await world.ReadScanLogAsync())[^1].Time);
    }

    [Fact]
    public async Task Save_WriteFails_DiscardsTheInMemoryChange()
    {
        await using var world = await shared.CreateWorldAsync();
        var reader = await world.CreateReaderAsync("Before");
        shared.Faults.StateNameToFail = "reader";
        var command = new ReaderInfo(world.Slug, "After", [], Tally: true, OfflineRoster: false, null, null);
        await Assert.ThrowsAnyAsync<Exception>(() => world.GetReaderGrain(reader).SaveAsync(command));
        shared.Faults.StateNameToFail = null;

        Assert.Equal("Before", (await world.GetReaderGrain(reader).GetAsync())!.Name);
    }

    [Fact]
    public async Task ReplaceCertificate_InterruptedAfterRevokingTheOldOne_IsCompletedAutomatically()
    {
        await using var world = await shared.CreateWorldAsync();
        var lost = await world.CreateCertificateAsync();
        await world.ScanAsync(await world.CreateReaderAsync(), world.CreateScan(lost));
        var secret = new CertificateSecret((await world.CampaignGrain.GetSecretAsync())!.Value);
        var attendee = world.Cluster.Grains.GetTicketReplacementGrain(lost);
        shared.Faults.ShouldFailLogAppend = true;
        await Assert.ThrowsAnyAsync<Exception>(() => attendee.ReplaceAsync(world.Slug));
        shared.Faults.ShouldFailLogAppend = false;
        Assert.True((await world.GetCertificateGrain(lost).GetAsync())!.Revoked);
        await world.Cluster.DeactivateAllAsync();

        await world.Cluster.AdvanceUntilAsync(
            async () => !await world.Cluster.HasStoredStateAsync(attendee, "attendee-intent"),
            TimeSpan.FromSeconds(5),
            TestContext.Current.CancellationToken
        );

        var replacement = await world
            .Cluster.Services.GetRequiredService<CertificateStore>()
            .FindAsync(secret.GetReplacementId(lost));
        Assert.False(replacement.Content!.Revoked);
        Assert.True(replacement.State!.GetVisit(Zone.MainId).EndsWithEntry);
    }

    [Fact]
    public async Task TransferCertificate_InterruptedAfterRevokingTheOldOne_IsCompletedForTheNewHolder()
    {
        await using var world = await shared.CreateWorldAsync();
        var former = await world.CreateCertificateAsync();
        var secret = new CertificateSecret((await world.CampaignGrain.GetSecretAsync())!.Value);
        BarcodeHash[] barcodes = [secret.HashBarcode("4006381333931")];
        await world.Cluster.Grains.GetCertificateGrain(former).ChangeAsync(world.Slug, new(Barcodes: barcodes));
        var newHolder = new TicketEdit(Name: "Bo", Barcodes: barcodes);
        var attendee = world.Cluster.Grains.GetTicketReplacementGrain(former);
        shared.Faults.ShouldFailLogAppend = true;
        await Assert.ThrowsAnyAsync<Exception>(() => attendee.TransferAsync(world.Slug, newHolder));
        shared.Faults.ShouldFailLogAppend = false;
        await world.Cluster.DeactivateAllAsync();

        // A replacement that is requested meanwhile must not give the ticket back to the former holder.
        var id = await attendee.ReplaceAsync(world.Slug);

        var replacement = (await attendee.TransferAsync(world.Slug, newHolder)).Certificate!;
        Assert.Equal(id, replacement.Id);
        Assert.Equal("Bo", replacement.ReadHolder().Name.Full);
        Assert.Equal(barcodes, replacement.Barcodes);
        Assert.False(await world.Cluster.HasStoredStateAsync(attendee, "attendee-intent"));
    }

    [Fact]
    public async Task CreateCampaign_WriteResponseLost_CanBeRetriedOnlyWithTheSameRequestId()
    {
        await using var world = await shared.CreateWorldAsync();
        var campaign = world.Cluster.Grains.GetCampaignGrain("gala");
        var request = Guid.NewGuid();
        var change = new CampaignChange("Gala", Capacity: 5);
        shared.Faults.StateNameToFailAfterWrite = "campaign";
        await Assert.ThrowsAnyAsync<Exception>(() => campaign.CreateAsync(request, change));
        shared.Faults.StateNameToFailAfterWrite = null;

        Assert.Null(await campaign.CreateAsync(Guid.NewGuid(), change));
        Assert.Equal(5, (await campaign.CreateAsync(request, change))!.Capacity);
    }

    [Fact]
    public async Task EndReader_InterruptedBeforeUpdatingTheReaderList_UpdatesItOnTheNextActivation()
    {
        await using var world = await shared.CreateWorldAsync();
        var reader = await world.CreateReaderAsync();
        shared.Faults.StateNameToFailAfterWrite = "reader";
        await Assert.ThrowsAnyAsync<Exception>(() => world.Cluster.Grains.GetReaderGrain(reader).EndAsync());
        shared.Faults.StateNameToFailAfterWrite = null;
        await world.Cluster.DeactivateAllAsync();

        await world.GetReaderGrain(reader).GetAsync();

        var listed = await world
            .Cluster.Services.GetRequiredService<CampaignStore>()
            .ListReadersAsync(world.Slug, TestContext.Current.CancellationToken);
        Assert.NotNull(Assert.Single(listed).ValidityEnd);
    }

    [Fact]
    public async Task Sync_UndoWhileTheScanLogIsUnreadable_ReturnsUnconfirmed_AndSucceedsOnRetry()
    {
        await using var world = await shared.CreateWorldAsync();
        var (certificate, door) = (await world.CreateCertificateAsync(), await world.CreateReaderAsync());
        var scan = world.CreateScan(certificate);
        await world.ScanAsync(door, scan);
        world.AdvanceSeconds(1);
        var undo = world.CreateScan(certificate) with { Type = TallyEventType.Undo, RelatedEventId = scan.EventId };

        shared.Faults.ShouldFailLogLookup = true;
        Assert.False((await world.ScanAsync(door, undo)).IsConfirmed);
        shared.Faults.ShouldFailLogLookup = false;
        Assert.Equal(ScanEffect.CheckInUndone, (await world.ScanAsync(door, undo)).GetEffect());
    }

    /// <summary>
    /// Runs two independent clusters on one database, so that each certificate grain has two activations.
    /// </summary>
    [Fact]
    public async Task Scans_SplitBetweenDuplicateGrainActivations_GetTheSameOutcomesAsWithOne()
    {
        await using var one = await TallyWorld.StartAsync();
        await using var two = await TallyWorld.StartAsync(options => options.ShareStorageWith = one.Cluster);
        var rules = await one.Cluster.Grains.GetEntryRulesGrain(TallyWorld.CampaignSlug).GetAsync();
        var random = new Random(42);
        for (var history = 0; history < 12; history++)
        {
            var id = await one.CreateCertificateAsync();
            var certificate = (await one.GetCertificateGrain(id).GetAsync())!;
            var reader = Guid.NewGuid();
            var sent = new List<Scan>();
            var stored = new Dictionary<Guid, Scan>();
            for (var i = 0; i < 12; i++)
            {
                var isRepeat = sent.Count > 0 && random.Next(6) == 0;
                var scan = isRepeat ? sent[random.Next(sent.Count)] : CreateRandomScan(random, reader, one.Now, sent);
                var world = random.Next(2) == 0 ? one : two;

                var response = await world.GetCertificateGrain(id).ScanAsync(scan);

                Assert.NotNull(response);
                if (isRepeat)
                {
                    Assert.Equal(stored[scan.EventId].Answer, response.Stored!.Answer);
                    continue;
                }

                if (scan is { Type: not TallyEventType.Undo, Offline: false })
                {
                    var visit = AdmissionFold.Create(stored.Values).State.GetVisit(Zone.MainId);
                    var expected = AdmissionRules.Decide(rules, certificate.GetTermsAt, visit, scan, scan.Time);
                    Assert.Equal(expected.Answer, response.Stored!.Answer);
                }

                sent.Add(scan);
                stored.Add(scan.EventId, response.Stored!);
            }

            var saved = await one.Cluster.Services.GetRequiredService<CertificateStore>().FindAsync(id);
            Assert.Equal(AdmissionFold.Create(stored.Values).State.Zones.ToList(), saved.State!.Zones.ToList());
        }
    }

    private static Scan CreateRandomScan(Random random, Guid reader, DateTimeOffset now, List<Scan> previousScans)
    {
        var type = random.Next(5) switch
        {
            0 => TallyEventType.Exit,
            1 when previousScans.Exists(CanBeUndone) => TallyEventType.Undo,
            _ => TallyEventType.Seen,
        };
        var related =
            type == TallyEventType.Undo
                ? previousScans.Where(CanBeUndone).Select(scan => scan.EventId).Shuffle().First()
                : (Guid?)null;
        return new Scan(
            Guid.NewGuid(),
            reader,
            "Gate",
            TallyWorld.CampaignSlug,
            now.AddSeconds(random.Next(100)),
            type,
            related,
            now,
            TimeSpan.Zero,
            now,
            Offline: random.Next(2) == 0
        );

        static bool CanBeUndone(Scan scan) => scan.Type is TallyEventType.Seen or TallyEventType.Exit;
    }

    private static (ScanEffect Effect, Guid? First) GetEffectAndFirstScanId(ScanResult result) =>
        (result.GetEffect(), result.First?.EventId);
}
