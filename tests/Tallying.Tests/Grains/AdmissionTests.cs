namespace Actors.Tallying.Tests.Grains;

/// <summary>Tests entry rules, undos and zone counts with the real grains.</summary>
[Collection(nameof(SharedCluster))]
public sealed class AdmissionTests(SharedCluster shared)
{
    [Fact]
    public async Task ChangeRules_TakesEffectAtOnceOnEverySilo()
    {
        await using var world = await shared.CreateWorldAsync(siloCount: 2);
        var certificate = await world.CreateCertificateAsync();
        var door = await world.CreateReaderAsync();
        var caches = world.Cluster.SiloServices.Select(silo => silo.GetRequiredService<EntryRulesCache>()).ToList();
        await AssertCachedRevisionAsync(0);

        await world.SaveZoneAsync(new Zone(Zone.MainId, Types: ["vip"]));

        // The clock has not moved, so no cache has expired.
        await AssertCachedRevisionAsync(1);
        Assert.Equal(ScanAnswer.WrongType, await AskAsync(world, door, certificate));
        var admin = world.Cluster.Grains.GetCertificateGrain(certificate);
        await admin.ChangeAsync(world.Slug, new TicketEdit("vip", Blocked: true));
        Assert.Equal(ScanAnswer.Blocked, await AskAsync(world, door, certificate));
        await admin.ChangeAsync(world.Slug, new TicketEdit(Blocked: false));
        Assert.Equal(ScanAnswer.Admitted, await AskAsync(world, door, certificate));

        async Task AssertCachedRevisionAsync(long revision)
        {
            Assert.Equal(2, caches.Count);
            foreach (var cache in caches)
            {
                Assert.Equal(revision, (await cache.GetAsync(world.Slug)).Revision);
            }
        }
    }

    [Fact]
    public async Task Sync_ScansInOrder_NeedNoRead()
    {
        var faults = new StorageFaults();
        await using var world = await TallyWorld.StartAsync(options =>
            options.ConfigureServices = services =>
            {
                faults.Install(services);
                services.AddSingleton(_ => new PassageStore(new UnavailableTables()));
            }
        );
        var certificate = await world.CreateCertificateAsync();
        var door = await world.CreateReaderAsync();
        var offlineDoor = await world.CreateReaderAsync();
        var late = world.CreateScan(certificate) with { Answer = ScanAnswer.Admitted };
        world.AdvanceSeconds(1);
        faults.UnreadableCertificateId = certificate;
        faults.ShouldFailLogLookup = true;

        Assert.Equal(ScanAnswer.Admitted, await AskAsync(world, door, certificate));
        Assert.Equal(ScanAnswer.Duplicate, await AskAsync(world, door, certificate));
        Assert.Equal(ScanAnswer.Left, await AskAsync(world, door, certificate, TallyEventType.Exit));
        Assert.Equal(ScanAnswer.Admitted, await AskAsync(world, door, certificate));

        // A late scan does read, which shows that the faults are in effect.
        Assert.False((await world.ScanAsync(offlineDoor, late)).IsConfirmed);
    }

    [Fact]
    public async Task Sync_UndoAheadOfItsTarget_CancelsOnlyAScanOfTheSameReader()
    {
        await using var world = await shared.CreateWorldAsync();
        var certificate = await world.CreateCertificateAsync();
        var north = await world.CreateReaderAsync("North");
        var south = await world.CreateReaderAsync("South");
        var cancelled = world.CreateScan(certificate);
        var attacked = world.CreateScan(certificate);
        Assert.Equal(ScanEffect.AwaitingTarget, await UndoAsync(world, north, cancelled));
        Assert.Equal(ScanEffect.AwaitingTarget, await UndoAsync(world, south, attacked));
        await world.Cluster.DeactivateAllAsync();

        await world.ScanAsync(north, cancelled);
        Assert.Equal((0L, 0L, 0L), await world.GetCountsAsync());

        Assert.Equal(ScanEffect.CheckedIn, (await world.ScanAsync(north, attacked)).GetEffect());
        Assert.Equal((1L, 0L, 1L), await world.GetCountsAsync());
        Assert.Equal(ScanAnswer.Duplicate, await AskAsync(world, north, certificate));
    }

    [Fact]
    public async Task Sync_ScansClampedToTheSameTime_KeepTheirOrder()
    {
        await using var world = await shared.CreateWorldAsync();
        var certificate = await world.CreateCertificateAsync();
        var door = await world.CreateReaderAsync();
        var entry = world.CreateScan(certificate, world.Now.AddMinutes(-10), Guid.AllBitsSet);
        var exit = world.CreateScan(certificate, world.Now.AddMinutes(-5)) with { Type = TallyEventType.Exit };
        world.AdvanceSeconds(1);

        await world.SyncAsync(door, entry, exit);

        Assert.Equal(ScanAnswer.Admitted, await AskAsync(world, door, certificate));
    }

    [Fact]
    public async Task Sync_BacklogAfterAnInterruptedUpload_KeepsItsDay()
    {
        await using var world = await shared.CreateWorldAsync();
        await world.SaveZoneAsync(new Zone(Zone.MainId, Policy: EntryPolicy.Daily));
        var certificate = await world.CreateCertificateAsync();
        var door = await world.CreateReaderAsync();
        var yesterday = world.CreateScan(certificate) with { Offline = true, Answer = ScanAnswer.Admitted };
        world.Advance(TimeSpan.FromDays(1));
        var other = world.CreateScan(await world.CreateCertificateAsync());
        await world
            .GetReaderGrain(door)
            .SyncAsync(new SyncScans([other], ReaderNow: null, More: true), TestContext.Current.CancellationToken);
        world.Advance(TimeSpan.FromMinutes(11));

        await world.SyncAsync(door, yesterday);

        Assert.Equal(ScanAnswer.Admitted, await AskAsync(world, door, certificate));
    }

    [Fact]
    public async Task Sync_ThirdUndoOfAnEntryReaderInADay_IsRejected()
    {
        await using var world = await shared.CreateWorldAsync();
        var certificate = await world.CreateCertificateAsync();
        var door = await world.CreateReaderAsync(direction: ReaderDirection.Entry);
        var first = world.CreateScan(certificate);
        await world.ScanAsync(door, first);
        Assert.Equal(ScanEffect.CheckInUndone, await UndoAsync(world, door, first));

        // Withdrawing a question that never arrived does not use the allowance.
        await UndoAsync(world, door, world.CreateScan(certificate));
        var second = world.CreateScan(certificate);
        await world.ScanAsync(door, second);
        Assert.Equal(ScanEffect.CheckInUndone, await UndoAsync(world, door, second));
        var third = world.CreateScan(certificate);
        Assert.Equal(ScanEffect.CheckedIn, (await world.ScanAsync(door, third)).GetEffect());
        await world.Cluster.DeactivateAllAsync();

        Assert.Equal(ScanEffect.Rejected, await UndoAsync(world, door, third));
        Assert.DoesNotContain(await world.ReadScanLogAsync(), logged => logged.RelatedEventId == third.EventId);
        Assert.Equal(ScanAnswer.Duplicate, await AskAsync(world, door, certificate));

        world.Advance(TimeSpan.FromHours(24));
        Assert.Equal(ScanEffect.CheckInUndone, await UndoAsync(world, door, third));
    }

    [Fact]
    public async Task Capacity_FilledByLastWeeksSession_IsFreeAgain()
    {
        await using var world = await shared.CreateWorldAsync();
        await world.SaveZoneAsync(new Zone(Zone.MainId, Capacity: 1, RefuseWhenFull: true));
        var door = await world.CreateReaderAsync();
        var tickets = world.Cluster.Services.GetRequiredService<Tickets>();
        var sessions = world.Cluster.Services.GetRequiredService<EventSessionStore>();
        for (var week = 1; week <= 2; week++)
        {
            var session = new EventSession(Guid.NewGuid(), world.Now, world.Now.AddHours(1));
            await sessions.AddAsync(world.Slug, [session], TestContext.Current.CancellationToken);
            foreach (var expected in new[] { ScanAnswer.Admitted, ScanAnswer.Full })
            {
                var id = Guid.NewGuid();
                await tickets.IssueAsync(world.Slug, new NewTicket(id, new(SessionId: session.Id)));
                Assert.Equal(expected, await AskAsync(world, door, id));
            }

            Assert.Equal((week, 0, 1), await world.GetCountsAsync());
            Assert.Single((await world.CampaignGrain.GetCountersAsync())!.Zones[0].Stays);
            world.Advance(TimeSpan.FromDays(7));
        }
    }

    [Fact]
    public async Task Counters_AtTheEndOfTheDay_CheckEverybodyOutWithoutALogRow()
    {
        await using var world = await shared.CreateWorldAsync();
        await world.SaveZoneAsync(new Zone(Zone.MainId, CheckOut: true));
        var certificate = await world.CreateCertificateAsync();
        var door = await world.CreateReaderAsync();
        var entry = await world.ScanAsync(door, world.CreateScan(certificate));

        world.Advance(entry.Stored!.Terms!.Until!.Value - world.Now - TimeSpan.FromSeconds(1));
        Assert.Equal((1L, 0L, 1L), await world.GetCountsAsync());
        world.AdvanceSeconds(1);
        Assert.Equal((1L, 0L, 0L), await world.GetCountsAsync());
        Assert.Single((await world.ScanLog.ReadAsync(world.Slug, 0, 10, CancellationToken.None)).Events);

        Assert.Equal(ScanAnswer.Admitted, await AskAsync(world, door, certificate));
        Assert.Equal((2L, 0L, 1L), await world.GetCountsAsync());
    }

    [Fact]
    public async Task Sync_ConcurrentEntriesToASmallZone_AdmitNoMoreThanItsCapacity()
    {
        await using var world = await shared.CreateWorldAsync(siloCount: 2);
        await world.SaveZoneAsync(new Zone("workshop", Capacity: 3, RefuseWhenFull: true));
        var door = await world.CreateReaderAsync(zone: "workshop");
        var certificates = await Task.WhenAll(Enumerable.Range(0, 10).Select(_ => world.CreateCertificateAsync()));

        var results = await world.SyncAsync(
            door,
            [.. certificates.Select(certificate => world.CreateScan(certificate))]
        );

        Assert.Equal(7, results.Count(result => result.Stored!.Answer == ScanAnswer.Full));
        Assert.Equal((3L, 0L, 3L), await world.GetCountsAsync("workshop"));
        Assert.Equal((0L, 0L, 0L), await world.GetCountsAsync());
    }

    [Fact]
    public async Task Sync_OfflineEntriesUploadedAfterARevocation_ConflictOnlyIfMadeAfterIt()
    {
        await using var world = await shared.CreateWorldAsync();
        await world.SaveZoneAsync(new Zone(Zone.MainId, Policy: EntryPolicy.Unlimited));
        var certificate = await world.CreateCertificateAsync();
        var door = await world.CreateReaderAsync();
        var before = world.CreateScan(certificate) with { Answer = ScanAnswer.Admitted };
        world.AdvanceSeconds(1);
        await world.GetCertificateGrain(certificate).RevokeAsync(world.Slug);
        var after = world.CreateScan(certificate) with { Answer = ScanAnswer.Admitted };

        var results = await world.SyncAsync(door, before, after);

        Assert.Equal([ScanEffect.CheckedIn, ScanEffect.Conflict], results.Select(result => result.GetEffect()));
        Assert.Equal(ScanAnswer.Revoked, results[1].Summary?.ConflictReason);
        Assert.All(results, result => Assert.Equal(ScanAnswer.Admitted, result.Stored!.Answer));
    }

    private static async Task<ScanAnswer?> AskAsync(
        TallyWorld world,
        Guid reader,
        Guid certificate,
        TallyEventType type = TallyEventType.Seen
    )
    {
        var question = world.CreateScan(certificate) with { Type = type, Answer = ScanAnswer.Ask };
        return (await world.ScanAsync(reader, question)).Stored?.Answer;
    }

    private static async Task<ScanEffect> UndoAsync(TallyWorld world, Guid reader, ScanReport target)
    {
        var undo = world.CreateScan(target.CertificateId) with
        {
            Type = TallyEventType.Undo,
            RelatedEventId = target.EventId,
        };
        return (await world.ScanAsync(reader, undo)).GetEffect();
    }
}
