namespace Actors.Grains.Tests.Permits;

/// <summary>Tests the scheduled jobs. The clock starts on Monday, 5 January 2026, at 9:00 in Paris.</summary>
public sealed class ScheduleTests
{
    private static readonly DateOnly s_first = new(2026, 1, 1);

    [Fact]
    public async Task Run_EveryKnownJob_Succeeds()
    {
        await using var world = await PermitWorld.StartAsync();

        foreach (var job in PermitJobs.All)
        {
            Assert.Null((await world.RunAsync(job)).Error);
        }
    }

    [Fact]
    public async Task Runs_ThatWereMissed_AreCaughtUpOnce()
    {
        await using var world = await PermitWorld.StartAsync();
        await world.RunAsync(PermitJobs.AlertMails);
        await world.Cluster.StopAsync(graceful: false);
        world.Cluster.Clock.Advance(TimeSpan.FromDays(10));

        await world.Cluster.StartAgainAsync();

        await world.UntilAsync(async () => (await world.RunsAsync(PermitJobs.AlertMails)).Count > 1);
        Assert.Equal(2, (await world.RunsAsync(PermitJobs.AlertMails)).Count);
        Assert.Equal(
            new DateTimeOffset(2026, 1, 16, 5, 30, 0, TimeSpan.Zero),
            (await world.Schedule(PermitJobs.AlertMails).GetAsync()).Next
        );
    }

    [Fact]
    public async Task Run_WhileRunning_StartsNoSecondRun_AndRestartsAfterACrash()
    {
        await using var world = await PermitWorld.StartAsync();
        var (calls, gate) = (0, new TaskCompletionSource<long>());
        world.Source.OnSync = _ => Interlocked.Increment(ref calls) == 1 ? gate.Task : Task.FromResult(7L);
        var first = await world.Schedule(PermitJobs.Checks).RunAsync();
        await world.UntilAsync(() => Task.FromResult(Volatile.Read(ref calls) == 1));
        Assert.Equal(first, await world.Schedule(PermitJobs.Checks).RunAsync());

        await world.Cluster.RestartAsync(graceful: false);

        await world.UntilAsync(async () => (await world.RunsAsync(PermitJobs.Checks)).Any(run => run.Done == 7));
        Assert.NotNull((await world.RunsAsync(PermitJobs.Checks)).Single(run => run.Id == first).Error);
        gate.SetResult(0);
    }

    [Fact]
    public async Task Run_WhileThePreviousRunStoresItsOutcome_ReturnsThatRun()
    {
        var storage = new OutcomeGate(PermitJobs.Checks);
        await using var world = await PermitWorld.StartAsync(storage: storage);
        var schedule = world.Schedule(PermitJobs.Checks);
        var first = await schedule.RunAsync();
        await world.UntilAsync(() => Task.FromResult(storage.IsHoldingWrite));

        var second = await schedule.RunAsync();
        storage.Open();

        Assert.Equal(first, second);
    }

    [Fact]
    public async Task Run_Fails_IsRetriedFromTheSameCursor()
    {
        await using var world = await PermitWorld.StartAsync();
        var cursors = new List<DateTimeOffset?>();
        world.Source.OnSync = since =>
        {
            cursors.Add(since);
            return cursors.Count == 2 ? throw new IOException("Kinto ne répond pas") : Task.FromResult(1L);
        };
        var done = await world.RunAsync(PermitJobs.Checks);
        Assert.Equal("Kinto ne répond pas", (await world.RunAsync(PermitJobs.Checks)).Error);

        await world.UntilAsync(async () => (await world.RunsAsync(PermitJobs.Checks)).Count >= 3);

        Assert.Equal([null, done.Started, done.Started], cursors);
    }

    [Fact]
    public async Task AlertMails_FailureBetweenTwoMails_SendsEachOnce()
    {
        await using var world = await PermitWorld.StartAsync();
        foreach (var number in Enumerable.Range(100_001, 3))
        {
            await world.SaveAsync(
                new SampleDossier().WithNumber(number).WithState("closed", world.Now).WithDates(s_first, ends: null)
            );
        }

        await world.SaveAsync(
            new SampleDossier()
                .WithNumber(100_009)
                .WithState("closed", world.Now.AddDays(-3))
                .WithDates(s_first, ends: null)
        );
        var isFirst = true;
        world.Mails.OnMail = id =>
        {
            if (id.StartsWith("123-100002", StringComparison.Ordinal) && isFirst)
            {
                isFirst = false;
                throw new DependencyUnavailableException("No space left on device.");
            }
        };

        Assert.NotNull((await world.RunAsync(PermitJobs.AlertMails)).Error);
        await world.RunAsync(PermitJobs.AlertMails);

        Assert.Equal(["123-100001", "123-100002", "123-100003"], world.Mails.Alerts.Select(id => id.Split(' ')[0]));
        Assert.Equal(
            AlertMail.Sent,
            (await world.AlertAsync(new SampleDossier().WithNumber(100_002), AlertCode.EndMissing)).Mail
        );
        Assert.Equal(
            AlertMail.Blocked,
            (await world.AlertAsync(new SampleDossier().WithNumber(100_009), AlertCode.EndMissing)).Mail
        );
    }

    [Fact]
    public async Task Reports_AreMailedOnceForEachRevision()
    {
        await using var world = await PermitWorld.StartAsync();
        await world.SaveAsync(
            new SampleDossier()
                .WithNumber(100_001)
                .WithState("closed", new(2025, 12, 31, 22, 59, 0, TimeSpan.Zero))
                .WithDates(s_first, s_first.AddDays(90))
        );
        // 23:00 UTC on 31 December is midnight in Paris, so this dossier belongs in January's report.
        await world.SaveAsync(
            new SampleDossier().WithNumber(100_002).WithState("refused", new(2025, 12, 31, 23, 0, 0, TimeSpan.Zero))
        );

        await world.RunAsync(PermitJobs.Reports);
        await world.RunAsync(PermitJobs.Reports);
        Assert.Equal(["75 2025-12 1"], world.Mails.Reports);

        await world.SaveAsync(
            new SampleDossier().WithNumber(100_003).WithState("refused", new(2025, 12, 1, 12, 0, 0, TimeSpan.Zero))
        );
        await world.RunAsync(PermitJobs.Reports);
        Assert.Equal(["75 2025-12 1", "75 2025-12 2"], world.Mails.Reports);
    }

    [Fact]
    public async Task Reports_OfMonthsInWhichNothingRan_AreCaughtUp()
    {
        await using var world = await PermitWorld.StartAsync();
        await world.SaveAsync(new SampleDossier().WithState("refused", world.Now));
        await world.RunAsync(PermitJobs.Reports);

        world.Cluster.Clock.Advance(TimeSpan.FromDays(70));
        await world.RunAsync(PermitJobs.Reports);

        Assert.Equal(["75 2025-12 1", "75 2026-01 1", "75 2026-02 1"], world.Mails.Reports);
    }

    /// <summary>
    /// Holds back the state write that records a schedule's successful run, until the test releases it.
    /// </summary>
    private sealed class OutcomeGate(string schedule) : WatchedStorage
    {
        private readonly TaskCompletionSource _opened = new(TaskCreationOptions.RunContinuationsAsynchronously);
        private volatile bool _isHoldingWrite;

        public bool IsHoldingWrite => _isHoldingWrite;

        public void Open() => _opened.SetResult();

        protected override void Before(string state, bool writes) { }

        protected override async Task DelayWriteAsync(GrainId grain, object? state)
        {
            var isOutcome = state is ScheduleState { Run: null, LastSuccess: not null };
            if (isOutcome && grain.Key.ToString() == $"schedule:{schedule}")
            {
                _isHoldingWrite = true;
                await _opened.Task.WaitAsync(Poll.Timeout, TimeProvider.System, CancellationToken.None);
            }
        }
    }
}
