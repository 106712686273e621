namespace Actors.Tallying.Tests.Grains;

/// <summary>Tests the one attempt that a reader grain makes for each scan.</summary>
public sealed class ScanAttemptTests(ScanAttemptTests.Fixture shared) : IClassFixture<ScanAttemptTests.Fixture>
{
    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Sync_OneCertificateFails_CallsItOnceAndConfirmsTheOthers(bool isTransient)
    {
        await using var world = await shared.CreateWorldAsync();
        var reader = await world.CreateReaderAsync();
        var bad = world.CreateScan(await world.CreateCertificateAsync());
        var good = world.CreateScan(await world.CreateCertificateAsync());
        Exception fault = isTransient ? new SiloUnavailableException() : new InvalidOperationException();
        shared.Filter.BeforeScan = scan => scan.EventId == bad.EventId ? Task.FromException(fault) : Task.CompletedTask;

        var results = await world.SyncAsync(reader, bad, good);

        Assert.Equal([false, true], results.Select(result => result.IsConfirmed));
        Assert.Equal(isTransient, results[0].CanRetry);
        Assert.Equal(2, shared.Filter.CallCount);
    }

    [Fact]
    public async Task Scan_CampaignIsClosed_ReadsNothingAndIsNotRetried()
    {
        await using var world = await shared.CreateWorldAsync();
        var reader = await world.CreateReaderAsync();
        var certificate = await world.CreateCertificateAsync();
        await world.Cluster.Grains.GetEntryRulesGrain(world.Slug).CloseAsync();
        shared.Faults.UnreadableCertificateId = certificate;
        var scan = Scan.CreateForStaff(Guid.NewGuid(), world.Slug, TallyEventType.Seen, world.Now);

        Assert.Null(await world.GetCertificateGrain(certificate).ScanAsync(scan));
        var result = await world.ScanAsync(reader, world.CreateScan(certificate));

        Assert.False(result.IsConfirmed);
        Assert.False(result.CanRetry);
    }

    [Fact]
    public async Task Sync_CancelledWhileACertificateHangs_FreesTheReader()
    {
        await using var world = await shared.CreateWorldAsync();
        var reader = await world.CreateReaderAsync();
        var command = new SyncScans([world.CreateScan(await world.CreateCertificateAsync())], ReaderNow: null);
        using var deadline = new CancellationTokenSource();
        using var gate = new SemaphoreSlim(0);
        shared.Filter.BeforeScan = async _ =>
        {
            var released = gate.WaitAsync(CancellationToken.None);
            await deadline.CancelAsync();
            await released;
        };

        await Assert.ThrowsAnyAsync<OperationCanceledException>(() =>
            world.GetReaderGrain(reader).SyncAsync(command, deadline.Token)
        );

        // The fake clock stands still, so only the cancellation can end the first batch.
        Assert.Empty(await world.SyncAsync(reader));
        gate.Release();
    }

    public sealed class Fixture : SharedCluster
    {
        internal ScanFilter Filter { get; } = new();

        protected override void ConfigureServices(IServiceCollection services) =>
            services.AddSingleton<IIncomingGrainCallFilter>(Filter);

        protected override void Reset()
        {
            base.Reset();
            Filter.Reset();
        }
    }

    internal sealed class ScanFilter : IIncomingGrainCallFilter
    {
        private int _callCount;

        public int CallCount => _callCount;

        public Func<Scan, Task> BeforeScan { get; set; } = _ => Task.CompletedTask;

        public void Reset()
        {
            _callCount = 0;
            BeforeScan = _ => Task.CompletedTask;
        }

        public async Task Invoke(IIncomingGrainCallContext context)
        {
            if (context.MethodName == nameof(ICertificateGrain.ScanAsync))
            {
                Interlocked.Increment(ref _callCount);
                await BeforeScan((Scan)context.Request.GetArgument(0)!);
            }

            await context.Invoke();
        }
    }
}
