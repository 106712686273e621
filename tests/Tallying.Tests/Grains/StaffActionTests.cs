namespace Actors.Tallying.Tests.Grains;

/// <summary>Tests the staff actions that depend on time or on failures. API tests cover the others.</summary>
public sealed class StaffActionTests(StaffActionTests.Fixture shared) : IClassFixture<StaffActionTests.Fixture>
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Void_OneCertificateFailsAndTheSilosCrash_VoidsTheOthersAndResumes()
    {
        await using var world = await shared.CreateWorldAsync();
        var reader = await world.CreateReaderAsync();
        var certificates = await Task.WhenAll(Enumerable.Range(0, 3).Select(_ => world.CreateCertificateAsync()));
        await world.SyncAsync(reader, [.. certificates.Select(certificate => world.CreateScan(certificate))]);
        shared.Filter.Broken = world.GetCertificateGrain(certificates[1]).GetGrainId();

        await GetVoidGrain().StartAsync(BulkScanCommand.CreateVoid(world.Slug, reader, since: null));

        var stalled = await WaitForAsync(GetVoidGrain(), WorkStatus.Retrying);
        Assert.Equal(2, stalled.Written);
        Assert.Equal(1, stalled.Failed);

        // Do not call the grain after the restart, so that only its reminder can resume the work.
        await world.Cluster.RestartAsync(graceful: false);
        shared.Filter.Broken = null;
        await world.Cluster.AdvanceUntilAsync(
            async () => (await world.ReadScanLogAsync()).Count(logged => logged.Type == TallyEventType.Undo) == 3,
            TimeSpan.FromSeconds(10),
            Cancellation
        );

        var done = await WaitForAsync(GetVoidGrain(), WorkStatus.Done);
        Assert.Equal(3, done.Written);
        Assert.Equal(0, done.Failed);

        IBulkScanGrain GetVoidGrain() => world.Cluster.Grains.GetVoidGrain(world.Slug, ReaderRules.GetPublicId(reader));
    }

    [Fact]
    public async Task CheckOut_RetriedAfterAnotherAttendeeEntered_LeavesThatAttendeeInside()
    {
        await using var world = await shared.CreateWorldAsync();
        var reader = await world.CreateReaderAsync();
        var early = await world.CreateCertificateAsync();
        var late = await world.CreateCertificateAsync();
        await world.ScanAsync(reader, world.CreateScan(early));
        shared.Filter.Broken = world.GetCertificateGrain(early).GetGrainId();
        var grain = world.Cluster.Grains.GetCheckOutGrain(world.Slug, zone: null);
        await grain.StartAsync(BulkScanCommand.CreateCheckOut(world.Slug, zone: null));
        await WaitForAsync(grain, WorkStatus.Retrying);

        world.AdvanceSeconds(1);
        await world.ScanAsync(reader, world.CreateScan(late));
        shared.Filter.Broken = null;
        await world.Cluster.AdvanceUntilAsync(
            async () => await grain.GetProgressAsync() is { Status: WorkStatus.Done },
            TimeSpan.FromSeconds(10),
            Cancellation
        );

        var exit = Assert.Single(await world.ReadScanLogAsync(), logged => logged.Type == TallyEventType.Exit);
        Assert.Equal(early, exit.CertificateId);
    }

    [Fact]
    public async Task SpeedWarning_IsNotRaisedByABacklog_ButByInventedTimesAfterIt()
    {
        await using var world = await shared.CreateWorldAsync();
        var warnings = world.Cluster.Services.GetRequiredService<SpeedWarningStore>();
        var readerId = await world.CreateReaderAsync("North");
        var reader = world.GetReaderGrain(readerId);
        var certificates = await Task.WhenAll(Enumerable.Range(0, 24).Select(_ => world.CreateCertificateAsync()));
        var start = world.Now;
        var pages = certificates
            .Select((certificate, index) => world.CreateScan(certificate, start.AddMinutes(index)))
            .Select(scan => scan with { Offline = true })
            .Chunk(6)
            .Select(page => page.ToImmutableArray())
            .ToList();
        world.Advance(TimeSpan.FromMinutes(30));

        // One page is relayed and then repeated. The reader's page does not announce that more pages follow.
        await reader.SyncAsync(
            new SyncScans(pages[1], ReaderNow: null, More: true, Relayed: true),
            TestContext.Current.CancellationToken
        );
        foreach (var page in pages.Take(3))
        {
            await reader.SyncAsync(new SyncScans(page, world.Now), TestContext.Current.CancellationToken);
        }

        await reader.SyncAsync(new SyncScans([], world.Now), TestContext.Current.CancellationToken);
        var backlogEnd = world.Now;
        world.AdvanceSeconds(1);
        await reader.SyncAsync(new SyncScans(pages[3], world.Now), TestContext.Current.CancellationToken);

        // A warning for the backlog would have the earlier time, and would suppress this one.
        await Poll.UntilAsync(async () => !(await warnings.ListAsync(world.Slug, Cancellation)).IsEmpty, Cancellation);
        var warning = Assert.Single(await warnings.ListAsync(world.Slug, Cancellation));
        Assert.Equal(backlogEnd.AddSeconds(1), warning.DetectedAt);
        Assert.Equal(ReaderRules.GetPublicId(readerId), warning.ReaderId);
    }

    private static async Task<BulkScanProgress> WaitForAsync(IBulkScanGrain grain, WorkStatus status)
    {
        await Poll.UntilAsync(async () => (await grain.GetProgressAsync())?.Status == status, Cancellation);
        return (await grain.GetProgressAsync())!;
    }

    public sealed class Fixture : SharedCluster
    {
        internal BrokenCertificateFilter Filter { get; } = new();

        protected override void ConfigureServices(IServiceCollection services)
        {
            services.AddSingleton<IIncomingGrainCallFilter>(Filter);
            services.AddSingleton(Options.Create(new TallyingOptions { MaxPassagesPerMinute = 4 }));
        }
    }

    /// <summary>Fails every scan of one certificate.</summary>
    internal sealed class BrokenCertificateFilter : IIncomingGrainCallFilter
    {
        public GrainId? Broken { get; set; }

        public Task Invoke(IIncomingGrainCallContext context) =>
            context.TargetId == Broken && context.MethodName == nameof(ICertificateGrain.ScanAsync)
                ? Task.FromException(new InvalidOperationException("The certificate is broken."))
                : context.Invoke();
    }
}
