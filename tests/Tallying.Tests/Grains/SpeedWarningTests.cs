namespace Actors.Tallying.Tests.Grains;

/// <summary>Tests the speed warning and the allowance of refusals, and the time credited to a backlog.</summary>
public sealed class SpeedWarningTests(SpeedWarningTests.Fixture shared)
    : IClassFixture<SpeedWarningTests.Fixture>,
        IAsyncLifetime
{
    private TallyWorld _world = null!;
    private Guid _ticket;
    private Guid _reader;
    private DateTimeOffset _start;

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    private IServiceProvider Services => _world.Cluster.Services;

    public async ValueTask InitializeAsync() => await SetUpAsync(await shared.CreateWorldAsync());

    public ValueTask DisposeAsync() => _world.DisposeAsync();

    [Fact]
    public async Task Resend_OfLostScansAfterAnotherSync_KeepsTheirTimesWithoutAWarning()
    {
        await UseOwnClusterAsync();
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
        await UseOwnClusterAsync();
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

    [Theory]
    [InlineData(TallyEventType.Refused, ScanAnswer.Forged, false)]
    [InlineData(TallyEventType.Seen, ScanAnswer.Unconfirmed, true)]
    [InlineData(TallyEventType.Seen, ScanAnswer.Ask, true)]
    [InlineData(TallyEventType.Seen, ScanAnswer.Admitted, false)]
    [InlineData(TallyEventType.Exit, ScanAnswer.Left, false)]
    [InlineData(TallyEventType.Undo, null, true)]
    [InlineData(TallyEventType.Resolve, null, true)]
    public async Task Sync_FloodOfEventsWithoutEffect_IsAnsweredAndWarnedAboutButNotAllStored(
        TallyEventType type,
        ScanAnswer? answer,
        bool isTicketKnown
    )
    {
        var entry = _world.CreateScan(_ticket);
        await _world.ScanAsync(_reader, entry);

        await FloodAsync(() =>
            _world.CreateScan(isTicketKnown ? _ticket : Guid.NewGuid()) with
            {
                Type = type,
                Answer = answer,
                RelatedEventId = type switch
                {
                    TallyEventType.Undo => Guid.NewGuid(),
                    TallyEventType.Resolve => entry.EventId,
                    _ => null,
                },
            }
        );

        // The entry, the allowance of 35 minutes, and the rest of the batch that exceeded it.
        Assert.Equal(1 + 150, await CountRowsAsync());
        await WaitForWarningAsync();
    }

    [Theory]
    [InlineData(ScanAnswer.Ask, false)]
    [InlineData(ScanAnswer.Left, false)]
    [InlineData(ScanAnswer.Left, true)]
    [InlineData(ScanAnswer.Unconfirmed, true)]
    public async Task Sync_FloodOfExitsOfAnAbsentAttendee_IsNotAllStored(ScanAnswer answer, bool isOffline)
    {
        await FloodAsync(() => CreateExit(_ticket) with { Answer = answer, Offline = isOffline });

        Assert.Equal(150, await CountRowsAsync());
        await WaitForWarningAsync();
    }

    [Fact]
    public async Task Sync_DuringAFloodOfRefusals_StoresAnExitWhoseEntryArrivesLater()
    {
        var entry = _world.CreateScan(_ticket) with { Answer = ScanAnswer.Admitted, Offline = true };
        await FloodAsync(CreateRefusal);
        var before = await CountRowsAsync();

        await _world.ScanAsync(_reader, CreateExit(_ticket) with { Answer = ScanAnswer.Left, Offline = true });
        await _world.ScanAsync(_reader, entry);

        Assert.Equal(before + 2, await CountRowsAsync());
    }

    [Fact]
    public async Task Sync_DuringAFloodOfRefusals_StillDecidesAndStoresWhatChangesPresence()
    {
        var other = await _world.CreateCertificateAsync();
        await FloodAsync(CreateRefusal);
        var before = await CountRowsAsync();
        var question = _world.CreateScan(_ticket) with { Answer = ScanAnswer.Ask };
        var offline = _world.CreateScan(other) with { Answer = ScanAnswer.Admitted, Offline = true };
        var undo = _world.CreateScan(other) with { Type = TallyEventType.Undo, RelatedEventId = offline.EventId };

        Assert.Equal(ScanAnswer.Admitted, await AskAsync(question));
        Assert.Equal(ScanAnswer.Admitted, await AskAsync(question));
        Assert.Equal(ScanAnswer.Duplicate, await AskAsync(question with { EventId = Guid.NewGuid() }));
        Assert.Equal(ScanAnswer.Admitted, await AskAsync(offline));
        Assert.Equal(ScanEffect.CheckInUndone, (await _world.ScanAsync(_reader, undo)).Summary!.Value.Effect);
        Assert.Equal(before + 3, await CountRowsAsync());

        _world.Advance(TimeSpan.FromMinutes(5));
        await _world.ScanAsync(_reader, CreateRefusal());
        Assert.Equal(before + 4, await CountRowsAsync());

        async Task<ScanAnswer?> AskAsync(ScanReport scan) => (await _world.ScanAsync(_reader, scan)).Stored!.Answer;
    }

    [Fact]
    public async Task Sync_BacklogOfAnHourOfRefusals_IsStoredCompletely()
    {
        _world.Advance(TimeSpan.FromMinutes(40));
        await _world.Cluster.DeactivateAllAsync();
        var backlog = Enumerable
            .Range(0, 240)
            .Select(index => CreateRefusal() with { ReaderTime = _start.AddSeconds(15 * index), Offline = true });

        foreach (var batch in backlog.Chunk(20))
        {
            await _world
                .GetReaderGrain(_reader)
                .SyncAsync(new SyncScans([.. batch], _world.Now, More: true), Cancellation);
        }

        Assert.Equal(240, await CountRowsAsync());
    }

    private static void LowerSpeedLimit(IServiceCollection services) =>
        services.AddSingleton(Options.Create(new TallyingOptions { MaxPassagesPerMinute = 4 }));

    private async Task SetUpAsync(TallyWorld world)
    {
        _world = world;
        _ticket = await _world.CreateCertificateAsync();
        _reader = await _world.CreateReaderAsync("North");
        _start = _world.Now;
        _world.Advance(TimeSpan.FromMinutes(20));
    }

    /// <summary>Leaves the shared cluster, because a restore starts an epoch for the whole installation.</summary>
    private async Task UseOwnClusterAsync() =>
        await SetUpAsync(await TallyWorld.StartAsync(options => options.ConfigureServices = LowerSpeedLimit));

    private ScanReport CreateExit(Guid ticket) => _world.CreateScan(ticket) with { Type = TallyEventType.Exit };

    private ScanReport CreateRefusal() =>
        _world.CreateScan(Guid.Empty) with
        {
            Type = TallyEventType.Refused,
            Answer = ScanAnswer.Forged,
        };

    private async Task FloodAsync(Func<ScanReport> create)
    {
        for (var batch = 0; batch < 8; batch++)
        {
            var results = await _world.SyncAsync(_reader, [.. Enumerable.Range(0, 50).Select(_ => create())]);
            Assert.All(results, result => Assert.True(result.IsConfirmed));
        }
    }

    private async Task<long> CountRowsAsync() =>
        await Services
            .GetRequiredService<Tables>()
            .FindAsync<long>(
                "SELECT count(*) FROM tally_event WHERE campaign = @Slug",
                new { _world.Slug },
                Cancellation
            );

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
        await Poll.UntilAsync(async () => !(await warnings.ListAsync(_world.Slug, Cancellation)).IsEmpty, Cancellation);
        return Assert.Single(await warnings.ListAsync(_world.Slug, Cancellation));
    }

    public sealed class Fixture : SharedCluster
    {
        protected override void ConfigureServices(IServiceCollection services) => LowerSpeedLimit(services);
    }
}
