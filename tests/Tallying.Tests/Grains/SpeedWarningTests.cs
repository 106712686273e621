namespace Actors.Tallying.Tests.Grains;

/// <summary>Tests how much time the speed warning credits to a reader that claims to have a backlog.</summary>
public sealed class SpeedWarningTests : IAsyncLifetime
{
    private TallyWorld _world = null!;
    private Guid _ticket;
    private Guid _reader;
    private DateTimeOffset _start;

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    private IServiceProvider Services => _world.Cluster.Services;

    public async ValueTask InitializeAsync()
    {
        _world = await TallyWorld.StartAsync(options =>
            options.ConfigureServices = services =>
                services.AddSingleton(Options.Create(new TallyingOptions { MaxPassagesPerMinute = 4 }))
        );
        _ticket = await _world.CreateCertificateAsync();
        _reader = await _world.CreateReaderAsync("North");
        _start = _world.Now;
        _world.Advance(TimeSpan.FromMinutes(20));
    }

    public ValueTask DisposeAsync() => _world.DisposeAsync();

    [Fact]
    public async Task Resend_OfLostScansAfterAnotherSync_KeepsTheirTimesWithoutAWarning()
    {
        await RestoreAsync();
        _world.AdvanceSeconds(1);
        await ScanAndSaveSyncAsync(_reader);
        await _world.Cluster.DeactivateAllAsync();
        var lost = CreateBacklog(isResent: true);

        var results = await ResendAsync(lost);

        Assert.Equal(lost.Select(scan => scan.ReaderTime), results.Select(result => result.Stored!.Time));

        // A warning for the lost scans would have the earlier time, and would suppress this one.
        _world.AdvanceSeconds(1);
        await _world.SyncAsync(_reader, [.. CreateBacklog(isResent: false)]);
        Assert.Equal(_world.Now, (await WaitForWarningAsync()).DetectedAt);
    }

    [Fact]
    public async Task Resend_MoreThanFitsAfterTheLastScanThatSurvived_RaisesTheWarning()
    {
        await ScanAndSaveSyncAsync(await _world.CreateReaderAsync("South"));
        _world.AdvanceSeconds(1);
        await RestoreAsync();

        await ResendAsync(CreateBacklog(isResent: true));

        await WaitForWarningAsync();
    }

    [Fact]
    public async Task Sync_AfterAnEmptyBatchThatClaimsUnsentScans_GetsNoCreditBeforeTheLastSync()
    {
        await ScanAndSaveSyncAsync(_reader);
        await _world.Cluster.DeactivateAllAsync();

        await _world
            .GetReaderGrain(_reader)
            .SyncAsync(new SyncScans([], _world.Now, Unsent: 1), TestContext.Current.CancellationToken);
        await _world.SyncAsync(_reader, [.. CreateBacklog(isResent: false)]);

        await WaitForWarningAsync();
    }

    [Fact]
    public async Task Sync_OfAReaderThatHasJustBecomeValid_GetsNoCreditBeforeThat()
    {
        var grain = _world.GetReaderGrain(_reader);
        await grain.SaveAsync((await grain.GetAsync())! with { ValidityStart = _world.Now });

        await _world.SyncAsync(_reader, [.. CreateBacklog(isResent: false)]);

        await WaitForWarningAsync();
    }

    /// <summary>Creates one entry per minute, from the reader's creation on.</summary>
    private ImmutableArray<ScanReport> CreateBacklog(bool isResent) =>
        [
            .. Enumerable
                .Range(1, 12)
                .Select(minutes => _world.CreateScan(_ticket, _start.AddMinutes(minutes)))
                .Select(scan => scan with { Offline = true, Answer = ScanAnswer.Admitted, Resent = isResent }),
        ];

    private async Task<ImmutableArray<ScanResult>> ResendAsync(ImmutableArray<ScanReport> scans) =>
        (
            await _world
                .GetReaderGrain(_reader)
                .SyncAsync(new SyncScans(scans, ReaderNow: null, Relayed: true), TestContext.Current.CancellationToken)
        ).Results;

    private async Task ScanAndSaveSyncAsync(Guid reader)
    {
        await _world.ScanAsync(reader, _world.CreateScan(_ticket));
        var log = Services.GetRequiredService<ITallyLog>();
        await Poll.UntilAsync(async () => await log.FindLastSyncAsync(reader) is not null, Cancellation);
    }

    private async Task RestoreAsync() =>
        await Services
            .GetRequiredService<Tables>()
            .WriteAsync(
                "INSERT INTO storage_epoch (number, id, started_at, reason) VALUES (1, @id, @now, @reason)",
                new
                {
                    id = Guid.NewGuid(),
                    now = _world.Now,
                    reason = (int)EpochReason.Restore,
                },
                Cancellation
            );

    private async Task<SpeedWarning> WaitForWarningAsync()
    {
        var warnings = Services.GetRequiredService<SpeedWarningStore>();
        await Poll.UntilAsync(
            async () => !(await warnings.ListAsync(TallyWorld.CampaignSlug, Cancellation)).IsEmpty,
            Cancellation
        );
        return Assert.Single(await warnings.ListAsync(TallyWorld.CampaignSlug, Cancellation));
    }
}
