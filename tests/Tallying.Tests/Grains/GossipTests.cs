using System.Collections.Concurrent;

namespace Actors.Tallying.Tests.Grains;

/// <summary>Tests gossip on two silos that each have their own cache. Placement hints split the campaign.</summary>
public sealed class GossipTests
{
    private readonly StorageFaults _faults = new();
    private readonly CallRecorder _calls = new();

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Scan_InASplitCampaign_ReachesTheOtherSilosReaderWithoutTheLog()
    {
        await using var world = await StartAsync();
        var (home, away) = await FindSilosAsync(world);
        var north = await CreateOnlineReaderAsync(world, away);
        var south = await CreateOnlineReaderAsync(world, home);
        var scan = world.CreateScan(await world.CreateCertificateAsync());
        await world.GetCertificateGrain(scan.CertificateId).MoveToAsync(home);
        _faults.LogReadsToFail = int.MaxValue;

        await SiloPlacement.CallOnAsync(home, () => world.ScanAsync(south, scan));

        await Poll.UntilAsync(async () => !(await world.ReadEventsAsync(north, 0, 10)).Events.IsEmpty, Cancellation);
        Assert.Contains("ReaderGrain.OnGossipAsync", _calls.Names, StringComparer.Ordinal);
        _faults.ShouldFailLogAppend = true;
        var unconfirmed = await world.ScanAsync(north, world.CreateScan(scan.CertificateId));
        Assert.Equal((false, scan.EventId), (unconfirmed.IsConfirmed, unconfirmed.First?.EventId));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Scan_OnAnotherSiloThanTheDirectory_IsPushedWithoutWaitingForATimer(bool isPageAtHome)
    {
        await using var world = await StartAsync();
        var (home, away) = await FindSilosAsync(world);
        var north = await CreateOnlineReaderAsync(world, isPageAtHome ? home : away);
        var south = await CreateOnlineReaderAsync(world, away);
        var (page, _) = await ConnectedReaderPage.OpenAsync(world, north);

        await SiloPlacement.CallOnAsync(away, () => world.ScanAsync(south, world.CreateScan(Guid.NewGuid())));

        await Poll.UntilAsync(() => Task.FromResult(page.HasReceived<EventsPush>()), Cancellation);
    }

    [Fact]
    public async Task Scan_ThatNoReaderAnnounces_IsStillPushed()
    {
        _faults.ShouldBypassLogCache = true;
        await using var world = await StartAsync();
        var (page, _) = await ConnectedReaderPage.OpenAsync(world, await world.CreateReaderAsync());

        foreach (var silo in world.Cluster.SiloServices)
        {
            var row = SampleScanLogRows.Create(campaign: TallyWorld.CampaignSlug);
            await silo.GetRequiredService<ITallyLog>().AppendAsync(row);

            Assert.Equal(row.Scan.EventId, Assert.Single((await page.WaitForPushAsync<EventsPush>()).Events).EventId);
        }
    }

    [Fact]
    public async Task ReadEvents_LogUnavailableAndNothingCached_AsksAReaderOnAnotherSilo()
    {
        await using var world = await StartAsync();
        var (home, away) = await FindSilosAsync(world);
        var north = await CreateOnlineReaderAsync(world, home);
        var scan = world.CreateScan(Guid.NewGuid());
        await SiloPlacement.CallOnAsync(home, () => world.ScanAsync(north, scan));
        _faults.LogReadsToFail = int.MaxValue;
        var south = await CreateOnlineReaderAsync(world, away);

        await Poll.UntilAsync(async () => !(await world.ReadEventsAsync(south, 0, 10)).HasGap, Cancellation);

        Assert.Equal(scan.EventId, Assert.Single((await world.ReadEventsAsync(south, 0, 10)).Events).EventId);
    }

    [Fact]
    public async Task Scans_OnOneSiloWithoutPages_CauseNoGossipReportOrCounterCall()
    {
        await using var world = await StartAsync();
        var (home, _) = await FindSilosAsync(world);
        await CreateOnlineReaderAsync(world, home);
        var reader = await CreateOnlineReaderAsync(world, home);
        _calls.Names.Clear();

        for (var i = 0; i < 5; i++)
        {
            await world.ScanAsync(reader, world.CreateScan(Guid.NewGuid()));
        }

        string[] extraCalls = ["OnGossipAsync", "ReportAsync", "CountersAsync"];
        Assert.Contains("ReaderGrain.SyncAsync", _calls.Names, StringComparer.Ordinal);
        Assert.DoesNotContain(_calls.Names, name =>
            extraCalls.Any(call => name.EndsWith(call, StringComparison.Ordinal))
        );
    }

    [Fact]
    public async Task Watch_AfterTheDirectoryMoved_TellsPagesToReloadAndResumesPushes()
    {
        await using var world = await TallyWorld.StartOnTwoSilosAsync();
        var (home, away) = await FindSilosAsync(world);
        var offline = await CreateOnlineReaderAsync(world, home);
        var reader = await world.CreateReaderAsync();
        var grain = world.GetReaderGrain(reader);
        var (page, subscription) = await ConnectedReaderPage.OpenAsync(world, reader);
        var known = await grain.WatchAsync(subscription, Guid.Empty);
        Assert.Equal(known, await grain.WatchAsync(subscription, known));

        await GetDirectory(world).MoveToAsync(away);

        await Poll.UntilAsync(async () => await grain.WatchAsync(subscription, known) != known, Cancellation);
        Assert.Contains(await GetDirectory(world).ReadContactsAsync(), contact => contact.Reader == offline);
        await world.ScanAsync(reader, world.CreateScan(Guid.NewGuid()));
        Assert.Single((await page.WaitForPushAsync<EventsPush>()).Events);
    }

    [Fact]
    public async Task EraseReader_AfterAScan_RemovesItsNameFromMemory()
    {
        await using var world = await TallyWorld.StartAsync();
        var reader = await world.CreateReaderAsync("Ada's phone");
        await world.ScanAsync(reader, world.CreateScan(Guid.NewGuid()));

        await world.GetReaderGrain(reader).EraseAsync(TallyWorld.CampaignSlug, CampaignErasure.Anonymisation);

        Assert.Empty(await GetDirectory(world).ReadContactsAsync());
        Assert.Empty((await world.GetReaderGrain(reader).ReadCachedEventsAsync(after: 0, limit: 10)).Events);
    }

    [Fact]
    public async Task EraseReader_RetriedAfterItsStateWasDeleted_RemovesItsContact()
    {
        await using var world = await TallyWorld.StartAsync();
        var contact = new ReaderContact(Guid.NewGuid(), "Ada's phone", world.Cluster.Clock.GetUtcNow());
        await GetDirectory(world).ReportAsync(contact, silo: "home");

        await world.GetReaderGrain(contact.Reader).EraseAsync(TallyWorld.CampaignSlug, CampaignErasure.Deletion);

        Assert.Empty(await GetDirectory(world).ReadContactsAsync());
    }

    [Fact]
    public async Task Watch_AfterTheSubscriptionWasLost_PushesTheConfiguration()
    {
        await using var world = await TallyWorld.StartAsync();
        var reader = await world.CreateReaderAsync();
        var (page, subscription) = await ConnectedReaderPage.OpenAsync(world, reader);

        await world.GetReaderGrain(reader).WatchAsync(subscription, knownActivationId: Guid.NewGuid());

        await page.WaitForPushAsync<ConfigurationPush>();
    }

    private static IReaderDirectoryGrain GetDirectory(TallyWorld world) =>
        world.Cluster.Grains.GetReaderDirectoryGrain(TallyWorld.CampaignSlug);

    /// <summary>Returns the silo of the reader directory, and the other one.</summary>
    private static async Task<(SiloAddress Home, SiloAddress Away)> FindSilosAsync(TallyWorld world)
    {
        await GetDirectory(world).ReadContactsAsync();
        var home = (await world.Cluster.Grains.FindSiloAsync(GetDirectory(world)))!;
        var silos = await world.Cluster.Grains.GetSilosAsync();
        return (home, silos.Single(silo => !silo.Equals(home)));
    }

    /// <summary>Creates a reader that knows the readers that were created before it.</summary>
    private static async Task<Guid> CreateOnlineReaderAsync(TallyWorld world, SiloAddress silo)
    {
        var reader = Guid.NewGuid();
        var settings = new ReaderInfo(
            TallyWorld.CampaignSlug,
            "Gate",
            [],
            Tally: true,
            OfflineRoster: false,
            null,
            null
        );
        await SiloPlacement.CallOnAsync(silo, () => world.GetReaderGrain(reader).SaveAsync(settings));
        Assert.Equal(silo, await world.Cluster.Grains.FindSiloAsync(world.GetReaderGrain(reader)));
        await world.SyncAsync(reader);

        // The directory responds to these calls after the reader's report.
        var (_, subscription) = await ConnectedReaderPage.OpenAsync(world, reader);
        await world.GetReaderGrain(reader).UnwatchAsync(subscription);
        return reader;
    }

    private Task<TallyWorld> StartAsync() =>
        TallyWorld.StartOnTwoSilosAsync(options =>
            options.ConfigureServices = services =>
                _faults.InstallSeparateLog(services.AddSingleton<IIncomingGrainCallFilter>(_calls))
        );

    private sealed class CallRecorder : IIncomingGrainCallFilter
    {
        public ConcurrentQueue<string> Names { get; } = new();

        public Task Invoke(IIncomingGrainCallContext context)
        {
            Names.Enqueue($"{context.Grain.GetType().Name}.{context.MethodName}");
            return context.Invoke();
        }
    }
}
