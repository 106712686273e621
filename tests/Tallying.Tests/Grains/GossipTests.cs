using System.Collections.Concurrent;
using Orleans.Core.Internal;

namespace Actors.Tallying.Tests.Grains;

/// <summary>Tests gossip on silos that each have their own cache. Placement hints split the campaign.</summary>
/// <remarks>The clock stands still unless a test advances it, so no timer can send a push in place of gossip.</remarks>
public sealed class GossipTests(GossipTests.Fixture shared) : IClassFixture<GossipTests.Fixture>
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Scan_ByALoneReader_IsGossipedToItself()
    {
        await using var world = await shared.CreateWorldAsync();
        var reader = await CreateOnlineReaderAsync(world, await FindHomeAsync(world));
        var (page, _) = await ConnectedReaderPage.OpenAsync(world, reader);
        var scan = world.CreateScan(await world.CreateCertificateAsync());

        await world.ScanAsync(reader, scan);

        Assert.Equal([world.GetReaderGrain(reader).GetGrainId()], shared.Gossip.GetReceivers(scan));
        await WaitForEventsAsync(page);
    }

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    public async Task Scan_WithAllReadersAtHome_IsGossipedToOneOtherOnlineReader(short siloCount)
    {
        await using var world = await shared.CreateWorldAsync(siloCount);
        var home = await FindHomeAsync(world);
        await world.CreateReaderAsync("Never online");
        var north = await CreateOnlineReaderAsync(world, home);
        await CreateOnlineReaderAsync(world, home);
        var south = await CreateOnlineReaderAsync(world, home);
        var scan = world.CreateScan(Guid.NewGuid());

        await world.ScanAsync(south, scan);

        Assert.Equal([world.GetReaderGrain(north).GetGrainId()], shared.Gossip.GetReceivers(scan));
    }

    [Fact]
    public async Task Scan_InASplitCampaign_IsGossipedToOneReaderOnEachSilo()
    {
        await using var world = await shared.CreateWorldAsync(siloCount: 2);
        var (home, away) = await FindSilosAsync(world);
        var north = await CreateOnlineReaderAsync(world, away);
        await CreateOnlineReaderAsync(world, away);
        var east = await CreateOnlineReaderAsync(world, home);
        var south = await CreateOnlineReaderAsync(world, home);
        var scan = world.CreateScan(Guid.NewGuid());

        await world.ScanAsync(south, scan);

        GrainId[] expected = [world.GetReaderGrain(north).GetGrainId(), world.GetReaderGrain(east).GetGrainId()];
        Assert.Equal(expected.Order(), shared.Gossip.GetReceivers(scan).Order());
    }

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    public async Task Scan_WhileItsGossipIsDelayed_IsAnsweredAndThenPushedByTheGossip(short siloCount)
    {
        await using var world = await shared.CreateWorldAsync(siloCount);
        var (page, _, sender) = await CreateDoorsAsync(world);
        var announcements = world
            .Cluster.SiloServices.Select(silo => silo.GetRequiredService<ITallyLog>())
            .Select(log => log.GetTail(world.Slug).WaitForAnnouncementAsync())
            .ToList();
        var delay = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        shared.Gossip.Delay = delay.Task;

        var result = await world.ScanAsync(sender, world.CreateScan(Guid.NewGuid()));

        Assert.True(result.IsConfirmed);
        Assert.DoesNotContain(announcements, announcement => announcement.IsCompleted);
        Assert.False(page.HasReceived<EventsPush>());
        delay.SetResult();
        await WaitForEventsAsync(page);
    }

    [Fact]
    public async Task Scan_WhileTheReceiverIsBusyWithAnUpload_IsPushed()
    {
        await using var world = await shared.CreateWorldAsync();
        var (page, receiver, sender) = await CreateDoorsAsync(world);
        var delay = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        shared.Calls.NextSyncDelay = delay.Task;
        var upload = world.SyncAsync(receiver);
        await Poll.UntilAsync(() => shared.Calls.NextSyncDelay is null, Cancellation);

        await world.ScanAsync(sender, world.CreateScan(Guid.NewGuid()));

        await WaitForEventsAsync(page);
        delay.SetResult();
        await upload;
    }

    [Fact]
    public async Task Scan_AfterTheReceiverWasEndedAndDeactivated_IsPushed()
    {
        await using var world = await shared.CreateWorldAsync();
        var (page, receiver, sender) = await CreateDoorsAsync(world);
        var grain = world.GetReaderGrain(receiver);
        await grain.EndAsync();
        await grain.AsReference<IGrainManagementExtension>().DeactivateOnIdle(Cancellation);
        await Poll.UntilAsync(async () => await world.Cluster.Grains.FindSiloAsync(grain) is null, Cancellation);
        var scan = world.CreateScan(Guid.NewGuid());

        await world.ScanAsync(sender, scan);

        Assert.Equal([grain.GetGrainId()], shared.Gossip.GetReceivers(scan));
        await WaitForEventsAsync(page);
    }

    [Fact]
    public async Task Scan_AfterTheReceiverWasDeleted_IsPushedByTheTimer()
    {
        await using var world = await shared.CreateWorldAsync();
        var (page, receiver, sender) = await CreateDoorsAsync(world);
        await world.GetReaderGrain(receiver).EraseAsync(world.Slug, CampaignErasure.Deletion);
        var scan = world.CreateScan(Guid.NewGuid());

        await world.ScanAsync(sender, scan);

        Assert.Equal([world.GetReaderGrain(receiver).GetGrainId()], shared.Gossip.GetReceivers(scan));
        Assert.Equal(scan.EventId, Assert.Single((await page.WaitForPushAsync<EventsPush>()).Events).EventId);
    }

    [Fact]
    public async Task Scan_RelayedForAReaderThatNeverReported_IsGossipedToItself()
    {
        await using var world = await shared.CreateWorldAsync();
        var (page, _, _) = await CreateDoorsAsync(world);
        var offline = world.GetReaderGrain(await world.CreateReaderAsync());
        var scan = world.CreateScan(Guid.NewGuid());

        await offline.SyncAsync(new SyncScans([scan], ReaderNow: null, Relayed: true), Cancellation);

        Assert.Contains(offline.GetGrainId(), shared.Gossip.GetReceivers(scan));
        await WaitForEventsAsync(page);
    }

    [Fact]
    public async Task Scan_InASplitCampaign_ReachesTheOtherSilosReaderWithoutTheLog()
    {
        await using var world = await shared.CreateWorldAsync(siloCount: 2);
        var (home, away) = await FindSilosAsync(world);
        var north = await CreateOnlineReaderAsync(world, away);
        var south = await CreateOnlineReaderAsync(world, home);
        var scan = world.CreateScan(await world.CreateCertificateAsync());
        await world.GetCertificateGrain(scan.CertificateId).MoveToAsync(home);
        shared.Faults.LogReadsToFail = int.MaxValue;

        await SiloPlacement.CallOnAsync(home, () => world.ScanAsync(south, scan));

        await Poll.UntilAsync(async () => !(await world.ReadEventsAsync(north, 0, 10)).Events.IsEmpty, Cancellation);
        Assert.Contains("ReaderGrain.OnGossipAsync", shared.Calls.GetNames(world, north), StringComparer.Ordinal);
        shared.Faults.ShouldFailLogAppend = true;
        var unconfirmed = await world.ScanAsync(north, world.CreateScan(scan.CertificateId));
        Assert.Equal((false, scan.EventId), (unconfirmed.IsConfirmed, unconfirmed.First?.EventId));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Scan_OnAnotherSiloThanTheDirectory_IsPushedWithoutWaitingForATimer(bool isPageAtHome)
    {
        await using var world = await shared.CreateWorldAsync(siloCount: 2);
        var (home, away) = await FindSilosAsync(world);
        var north = await CreateOnlineReaderAsync(world, isPageAtHome ? home : away);
        var south = await CreateOnlineReaderAsync(world, away);
        var (page, _) = await ConnectedReaderPage.OpenAsync(world, north);

        await SiloPlacement.CallOnAsync(away, () => world.ScanAsync(south, world.CreateScan(Guid.NewGuid())));

        await WaitForEventsAsync(page);
    }

    [Fact]
    public async Task Scan_ThatNoReaderAnnounces_IsStillPushed()
    {
        await using var world = await shared.CreateWorldAsync(siloCount: 2);
        shared.Faults.ShouldBypassLogCache = true;
        var (page, _) = await ConnectedReaderPage.OpenAsync(world, await world.CreateReaderAsync());

        foreach (var silo in world.Cluster.SiloServices)
        {
            var row = SampleScanLogRows.Create(campaign: world.Slug);
            await silo.GetRequiredService<ITallyLog>().AppendAsync(row);

            Assert.Equal(row.Scan.EventId, Assert.Single((await page.WaitForPushAsync<EventsPush>()).Events).EventId);
        }
    }

    [Fact]
    public async Task ReadEvents_LogUnavailableAndNothingCached_AsksAReaderOnAnotherSilo()
    {
        await using var world = await shared.CreateWorldAsync(siloCount: 2);
        var (home, away) = await FindSilosAsync(world);
        var north = await CreateOnlineReaderAsync(world, home);
        var scan = world.CreateScan(Guid.NewGuid());
        await SiloPlacement.CallOnAsync(home, () => world.ScanAsync(north, scan));
        shared.Faults.LogReadsToFail = int.MaxValue;
        var south = await CreateOnlineReaderAsync(world, away);

        await Poll.UntilAsync(async () => !(await world.ReadEventsAsync(south, 0, 10)).HasGap, Cancellation);

        Assert.Equal(scan.EventId, Assert.Single((await world.ReadEventsAsync(south, 0, 10)).Events).EventId);
    }

    [Fact]
    public async Task Scans_OnOneSiloWithoutPages_CauseNoReportOrCounterCall()
    {
        await using var world = await shared.CreateWorldAsync(siloCount: 2);
        var (home, _) = await FindSilosAsync(world);
        await CreateOnlineReaderAsync(world, home);
        var reader = await CreateOnlineReaderAsync(world, home);
        shared.Calls.Clear();

        for (var i = 0; i < 5; i++)
        {
            await world.ScanAsync(reader, world.CreateScan(Guid.NewGuid()));
        }

        var calls = shared.Calls.GetNames(world, reader);
        string[] extraCalls = ["ReaderDirectoryGrain.OnGossipAsync", "ReportAsync", "CountersAsync"];
        Assert.Contains("ReaderGrain.SyncAsync", calls, StringComparer.Ordinal);
        Assert.DoesNotContain(calls, name => extraCalls.Any(call => name.EndsWith(call, StringComparison.Ordinal)));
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
        await using var world = await shared.CreateWorldAsync();
        var reader = await world.CreateReaderAsync("Ada's phone");
        await world.ScanAsync(reader, world.CreateScan(Guid.NewGuid()));

        await world.GetReaderGrain(reader).EraseAsync(world.Slug, CampaignErasure.Anonymisation);

        Assert.Empty(await GetDirectory(world).ReadContactsAsync());
        Assert.Empty((await world.GetReaderGrain(reader).ReadCachedEventsAsync(after: 0, limit: 10)).Events);
    }

    [Fact]
    public async Task EraseReader_RetriedAfterItsStateWasDeleted_RemovesItsContact()
    {
        await using var world = await shared.CreateWorldAsync();
        var contact = new ReaderContact(Guid.NewGuid(), "Ada's phone", world.Cluster.Clock.GetUtcNow());
        await GetDirectory(world).ReportAsync(contact, silo: "home");

        await world.GetReaderGrain(contact.Reader).EraseAsync(world.Slug, CampaignErasure.Deletion);

        Assert.Empty(await GetDirectory(world).ReadContactsAsync());
    }

    [Fact]
    public async Task Watch_AfterTheSubscriptionWasLost_PushesTheConfiguration()
    {
        await using var world = await shared.CreateWorldAsync();
        var reader = await world.CreateReaderAsync();
        var (page, subscription) = await ConnectedReaderPage.OpenAsync(world, reader);

        await world.GetReaderGrain(reader).WatchAsync(subscription, knownActivationId: Guid.NewGuid());

        await page.WaitForPushAsync<ConfigurationPush>();
    }

    private static IReaderDirectoryGrain GetDirectory(TallyWorld world) =>
        world.Cluster.Grains.GetReaderDirectoryGrain(world.Slug);

    /// <summary>Waits for a push of events without advancing the clock.</summary>
    private static Task WaitForEventsAsync(ConnectedReaderPage page) =>
        Poll.UntilAsync(page.HasReceived<EventsPush>, Cancellation);

    /// <summary>Returns the silo of the reader directory.</summary>
    private static async Task<SiloAddress> FindHomeAsync(TallyWorld world)
    {
        await GetDirectory(world).ReadContactsAsync();
        return (await world.Cluster.Grains.FindSiloAsync(GetDirectory(world)))!;
    }

    /// <summary>Returns the silo of the reader directory, and the other one.</summary>
    private static async Task<(SiloAddress Home, SiloAddress Away)> FindSilosAsync(TallyWorld world)
    {
        var home = await FindHomeAsync(world);
        var silos = await world.Cluster.Grains.GetSilosAsync();
        return (home, silos.Single(silo => !silo.Equals(home)));
    }

    /// <summary>Creates a reader with a page, and two without pages, of which one gossips to the other.</summary>
    private static async Task<(ConnectedReaderPage Page, Guid Receiver, Guid Sender)> CreateDoorsAsync(TallyWorld world)
    {
        var home = await FindHomeAsync(world);
        var receiver = await CreateOnlineReaderAsync(world, home);
        var (page, _) = await ConnectedReaderPage.OpenAsync(world, await CreateOnlineReaderAsync(world, home));
        var sender = await CreateOnlineReaderAsync(world, home);
        return (page, receiver, sender);
    }

    /// <summary>Creates a reader that knows the readers that were created before it.</summary>
    private static async Task<Guid> CreateOnlineReaderAsync(TallyWorld world, SiloAddress silo)
    {
        var reader = Guid.NewGuid();
        var settings = new ReaderInfo(world.Slug, "Gate", [], Tally: true, OfflineRoster: false, null, null);
        await SiloPlacement.CallOnAsync(silo, () => world.GetReaderGrain(reader).SaveAsync(settings));
        Assert.Equal(silo, await world.Cluster.Grains.FindSiloAsync(world.GetReaderGrain(reader)));
        await world.SyncAsync(reader);

        // The directory responds to these calls after the reader's report.
        var (_, subscription) = await ConnectedReaderPage.OpenAsync(world, reader);
        await world.GetReaderGrain(reader).UnwatchAsync(subscription);
        return reader;
    }

    public sealed class Fixture : SharedCluster
    {
        internal CallRecorder Calls { get; } = new();

        internal GossipRecorder Gossip { get; } = new();

        protected override void ConfigureServices(IServiceCollection services)
        {
            services.AddSingleton<IIncomingGrainCallFilter>(Calls).AddSingleton<IOutgoingGrainCallFilter>(Gossip);
            Faults.InstallSeparateLog(services);
        }

        protected override void Reset()
        {
            base.Reset();
            Calls.NextSyncDelay = null;
            Gossip.Delay = Task.CompletedTask;
        }
    }

    internal sealed class CallRecorder : IIncomingGrainCallFilter
    {
        private readonly ConcurrentQueue<(GrainId Target, string Name)> _calls = new();

        /// <summary>Keeps the next reader that syncs busy. It is reset when that sync begins.</summary>
        public Task? NextSyncDelay { get; set; }

        /// <summary>Returns the calls to one reader, and to the grains that are named after its campaign.</summary>
        public List<string> GetNames(TallyWorld world, Guid reader)
        {
            var readerId = world.GetReaderGrain(reader).GetGrainId();
            return
            [
                .. _calls.Where(call => call.Target == readerId || IsOfCampaign(call.Target)).Select(call => call.Name),
            ];

            bool IsOfCampaign(GrainId grain) => grain.ToString().Contains(world.Slug, StringComparison.Ordinal);
        }

        public void Clear() => _calls.Clear();

        public async Task Invoke(IIncomingGrainCallContext context)
        {
            _calls.Enqueue((context.TargetId, $"{context.Grain.GetType().Name}.{context.MethodName}"));
            if (context.MethodName is nameof(IReaderGrain.SyncAsync) && NextSyncDelay is { } delay)
            {
                NextSyncDelay = null;
                await delay;
            }

            await context.Invoke();
        }
    }

    /// <summary>Records gossip as it is sent, which is before the scan is answered.</summary>
    internal sealed class GossipRecorder : IOutgoingGrainCallFilter
    {
        private readonly ConcurrentQueue<(GrainId Receiver, ImmutableArray<TallyEvent> Events)> _messages = new();

        /// <summary>No gossip leaves its sender until this task completes.</summary>
        public Task Delay { get; set; } = Task.CompletedTask;

        public List<GrainId> GetReceivers(ScanReport scan) =>
            [
                .. _messages
                    .Where(message => message.Events.Any(seen => seen.CertificateId == scan.CertificateId))
                    .Select(message => message.Receiver),
            ];

        public async Task Invoke(IOutgoingGrainCallContext context)
        {
            if (context.MethodName is nameof(IReaderGrain.OnGossipAsync))
            {
                _messages.Enqueue((context.TargetId, (ImmutableArray<TallyEvent>)context.Request.GetArgument(0)!));
                await Delay;
            }

            await context.Invoke();
        }
    }
}
