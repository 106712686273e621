namespace Actors.Permits.Tests.Grains;

/// <summary>Tests the scheduled jobs. The clock starts on Monday, 5 January 2026, at 9:00 in Paris.</summary>
public sealed class ScheduleTests
{
    private static readonly DateOnly s_firstOfJanuary = new(2026, 1, 1);

    [Fact]
    public async Task Run_EveryKnownJob_SucceedsAndIgnoresSamples()
    {
        await using var world = await PermitWorld.StartAsync();
        var sample = new Dossier { Key = "1-1", Group = new(SampleIds.Create(Guid.NewGuid()), "Sample") };
        await world.Cluster.Grains.GetDossierGrain(sample.Key).SaveAsync(sample, isBulk: false);

        foreach (var job in PermitJobs.AllJobNames)
        {
            var run = await world.RunScheduleAsync(job);
            Assert.Null(run.Error);
            Assert.Equal(job is PermitJobs.MailDashboardJob ? 1 : 0, run.Done);
        }
    }

    [Fact]
    public async Task Schedule_AfterSeveralMissedRuns_RunsOnce()
    {
        await using var world = await PermitWorld.StartAsync();
        await world.RunScheduleAsync(PermitJobs.MailAlertsJob);
        await world.Cluster.StopAsync(graceful: false);
        world.Cluster.Clock.Advance(TimeSpan.FromDays(10));

        await world.Cluster.StartAgainAsync();

        await world.AdvanceUntilAsync(async () =>
            (await world.GetFinishedRunsAsync(PermitJobs.MailAlertsJob)).Count > 1
        );
        Assert.Equal(2, (await world.GetFinishedRunsAsync(PermitJobs.MailAlertsJob)).Count);
        Assert.Equal(
            new DateTimeOffset(2026, 1, 16, 5, 30, 0, TimeSpan.Zero),
            (await world.GetPermitJobGrain(PermitJobs.MailAlertsJob).GetAsync()).Next
        );
    }

    [Fact]
    public async Task Schedule_PlannedWhileTheClockWasAhead_IsPlannedAgain()
    {
        await using var world = await PermitWorld.StartAsync();
        var schedule = world.GetPermitJobGrain(PermitJobs.MailAlertsJob);
        var now = world.Cluster.Clock.GetUtcNow();
        world.Cluster.Clock.AdjustTime(now.AddYears(5));
        await world.RunScheduleAsync(PermitJobs.MailAlertsJob);

        world.Cluster.Clock.AdjustTime(now);
        await schedule.WakeAsync();

        Assert.Equal(new DateTimeOffset(2026, 1, 6, 5, 30, 0, TimeSpan.Zero), (await schedule.GetAsync()).Next);
    }

    [Fact]
    public async Task Schedule_AfterTheTimeZoneChanges_NeitherRepeatsNorSkipsARun()
    {
        await using var world = await PermitWorld.StartAsync(options =>
        {
            options.AlertsCron = "0 0 12 * * *";
            options.CleaningCron = "0 0 * * * *";
        });
        var organisation = world.Cluster.Services.GetRequiredService<IOptions<PublicOptions>>().Value;
        var morning = world.GetPermitJobGrain(PermitJobs.MailAlertsJob);
        var noon = world.GetPermitJobGrain(PermitJobs.EvaluateAlertsJob);
        var hourly = world.GetPermitJobGrain(PermitJobs.CleanupJob);
        await Task.WhenAll(morning.WakeAsync(), noon.WakeAsync(), hourly.WakeAsync());

        // It is 3:00 in New York, but today's run of 6:30 is over.
        organisation.GetEnteredTimeZone = () => "America/New_York";
        Assert.Equal(new DateTimeOffset(2026, 1, 6, 6, 30, 0, TimeSpan.FromHours(-5)), await morning.WakeAsync());
        Assert.Equal(new DateTimeOffset(2026, 1, 5, 4, 0, 0, TimeSpan.FromHours(-5)), await hourly.WakeAsync());

        // It is 17:00 in Tokyo, but today's run of 12:00 has not taken place.
        organisation.GetEnteredTimeZone = () => "Asia/Tokyo";
        await noon.WakeAsync();
        await world.AdvanceUntilAsync(async () => (await noon.GetAsync()).LastSuccess is not null);
        Assert.Equal(new DateTimeOffset(2026, 1, 6, 12, 0, 0, TimeSpan.FromHours(9)), (await noon.GetAsync()).Next);

        // The configuration overrides the console.
        organisation.TimeZone = "Europe/London";
        Assert.Equal(new DateTimeOffset(2026, 1, 6, 12, 0, 0, TimeSpan.Zero), (await noon.GetAsync()).Next);
    }

    [Fact]
    public async Task RunningJob_IsNotStartedTwice_ButIsRestartedAfterACrash()
    {
        await using var world = await PermitWorld.StartAsync();
        var (calls, gate) = (0, new TaskCompletionSource<long>());
        world.DossierSource.OnSync = _ => Interlocked.Increment(ref calls) == 1 ? gate.Task : Task.FromResult(7L);
        var first = await world.GetPermitJobGrain(PermitJobs.FetchDossiersJob).RunNowAsync();
        await world.AdvanceUntilAsync(() => Task.FromResult(Volatile.Read(ref calls) == 1));
        Assert.Equal(first, await world.GetPermitJobGrain(PermitJobs.FetchDossiersJob).RunNowAsync());

        await world.Cluster.RestartAsync(graceful: false);

        await world.AdvanceUntilAsync(async () =>
            (await world.GetFinishedRunsAsync(PermitJobs.FetchDossiersJob)).Any(run => run.Done == 7)
        );
        Assert.NotNull(
            (await world.GetFinishedRunsAsync(PermitJobs.FetchDossiersJob)).Single(run => run.Id == first).Error
        );
        gate.SetResult(0);
    }

    [Fact]
    public async Task StartJob_WhileThePreviousRunIsSavingItsResult_ReturnsThePreviousRun()
    {
        var storage = new RunResultWriteBlocker(PermitJobs.FetchDossiersJob);
        await using var world = await PermitWorld.StartAsync(storage: storage);
        var schedule = world.GetPermitJobGrain(PermitJobs.FetchDossiersJob);
        var first = await schedule.RunNowAsync();
        await world.AdvanceUntilAsync(() => Task.FromResult(storage.IsHoldingWrite));

        var second = await schedule.RunNowAsync();
        storage.ReleaseWrite();

        Assert.Equal(first, second);
    }

    [Fact]
    public async Task DossierImport_AfterAFailure_IsRetriedFromTheSameCursor()
    {
        await using var world = await PermitWorld.StartAsync();
        var cursors = new List<DateTimeOffset?>();
        world.DossierSource.OnSync = since =>
        {
            cursors.Add(since);
            return cursors.Count == 2 ? throw new IOException("Kinto ne répond pas") : Task.FromResult(1L);
        };
        await world.RunScheduleAsync(PermitJobs.FetchDossiersJob);
        Assert.Equal("Kinto ne répond pas", (await world.RunScheduleAsync(PermitJobs.FetchDossiersJob)).Error);

        await world.AdvanceUntilAsync(async () =>
            (await world.GetFinishedRunsAsync(PermitJobs.FetchDossiersJob)).Count >= 3
        );

        var afterFirstRun = DateTimeOffset.UnixEpoch.AddDays(1);
        Assert.Equal([null, afterFirstRun, afterFirstRun], cursors);
    }

    [Fact]
    public async Task AlertMailJob_FailsPartwayAndIsRetried_SendsEachMailOnce()
    {
        await using var world = await PermitWorld.StartAsync();
        foreach (var number in Enumerable.Range(100_001, 3))
        {
            await world.SaveDossierAsync(
                new SampleDossier()
                    .WithNumber(number)
                    .WithState("closed", world.Now)
                    .WithDates(s_firstOfJanuary, ends: null)
            );
        }

        await world.SaveDossierAsync(
            new SampleDossier()
                .WithNumber(100_009)
                .WithState("closed", world.Now.AddDays(-3))
                .WithDates(s_firstOfJanuary, ends: null)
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

        Assert.NotNull((await world.RunScheduleAsync(PermitJobs.MailAlertsJob)).Error);
        await world.RunScheduleAsync(PermitJobs.MailAlertsJob);

        Assert.Equal(
            ["123-100001", "123-100002", "123-100003"],
            world.Mails.AlertMailIds.Select(id => id.Split(' ')[0])
        );
        Assert.Equal(
            AlertMail.Sent,
            (await world.GetAlertAsync(new SampleDossier().WithNumber(100_002), AlertCode.EndMissing)).Mail
        );
        Assert.Equal(
            AlertMail.Blocked,
            (await world.GetAlertAsync(new SampleDossier().WithNumber(100_009), AlertCode.EndMissing)).Mail
        );
    }

    [Theory]
    [InlineData("ada@example.org", AlertMail.Blocked)]
    [InlineData("agent@example.org", AlertMail.Sent)]
    public async Task AlertMail_HandledWhileQueued_IsNotSentIfTheApplicantsCopyWasWaiting(
        string waitingFor,
        AlertMail expected
    )
    {
        await using var world = await PermitWorld.StartAsync();
        var dossier = new SampleDossier().WithState("closed", world.Now).WithDates(s_firstOfJanuary, ends: null);
        await world.SaveDossierAsync(dossier);
        var grain = world.GetDossierGrain(dossier);
        Assert.Equal(AlertMail.Sent, await grain.MailAlertAsync(AlertCode.EndMissing));
        var alert = await grain.ChangeAlertAsync(
            new(AlertCode.EndMissing, "Ann", IsHandled: true, Comment: null, SnoozedUntil: null)
        );
        var mail = new OutgoingMail(
            PermitMailIds.ForAlert(dossier.Key, alert!),
            [new("ada@example.org", Name: null)],
            "Subject",
            "Text"
        );
        var reviewer = ActivatorUtilities.CreateInstance<AlertMailReviewer>(world.Cluster.Services);

        var reviewed = await reviewer.ReviewAsync(
            new($"{mail.Id}>{waitingFor}", mail, world.Now),
            TestContext.Current.CancellationToken
        );

        Assert.Null(reviewed);
        Assert.Equal(expected, (await world.GetAlertAsync(dossier, AlertCode.EndMissing)).Mail);
    }

    [Fact]
    public async Task AlertMailJob_ThatRunsTooLateForItsEmails_SaysSo()
    {
        await using var world = await PermitWorld.StartAsync(options =>
            options.AlertMailsCron = PermitJobs.DisabledCron
        );
        await world.SaveDossierAsync(
            new SampleDossier().WithState("closed", world.Now).WithDates(s_firstOfJanuary, ends: null)
        );
        world.Advance(TimeSpan.FromDays(3));

        var run = await world.RunScheduleAsync(PermitJobs.MailAlertsJob);

        Assert.Equal(0, run.Done);
        Assert.Contains("were not emailed", RunNoteTexts.Describe(run.Note!).ToString(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Reports_AreMailedOnceForEachRevision()
    {
        await using var world = await PermitWorld.StartAsync();
        await world.SaveDossierAsync(
            new SampleDossier()
                .WithNumber(100_001)
                .WithState("closed", new(2025, 12, 31, 22, 59, 0, TimeSpan.Zero))
                .WithDates(s_firstOfJanuary, s_firstOfJanuary.AddDays(90))
        );
        // 23:00 UTC on 31 December is midnight in Paris, so this dossier belongs in January's report.
        await world.SaveDossierAsync(
            new SampleDossier().WithNumber(100_002).WithState("refused", new(2025, 12, 31, 23, 0, 0, TimeSpan.Zero))
        );

        var first = await world.RunScheduleAsync(PermitJobs.MonthlyReportsJob);
        var repeated = await world.RunScheduleAsync(PermitJobs.MonthlyReportsJob);
        Assert.Equal((1, 0), (first.Done, repeated.Done));
        Assert.Contains("no mail server", RunNoteTexts.Describe(first.Note!).ToString(), StringComparison.Ordinal);
        Assert.Equal(["75 2025-12 1"], world.Mails.ReportMailIds);

        await world.SaveDossierAsync(
            new SampleDossier().WithNumber(100_003).WithState("refused", new(2025, 12, 1, 12, 0, 0, TimeSpan.Zero))
        );
        await world.RunScheduleAsync(PermitJobs.MonthlyReportsJob);
        Assert.Equal(["75 2025-12 1", "75 2025-12 2"], world.Mails.ReportMailIds);
    }

    [Fact]
    public async Task Reports_ForMissedMonths_AreCreatedLater()
    {
        await using var world = await PermitWorld.StartAsync();
        await world.SaveDossierAsync(new SampleDossier().WithState("refused", world.Now));
        await world.RunScheduleAsync(PermitJobs.MonthlyReportsJob);

        world.Cluster.Clock.Advance(TimeSpan.FromDays(70));
        await world.RunScheduleAsync(PermitJobs.MonthlyReportsJob);

        Assert.Equal(["75 2025-12 1", "75 2026-01 1", "75 2026-02 1"], world.Mails.ReportMailIds);
    }

    [Theory]
    [InlineData(9, "2026-01-05..2026-01-11")]
    [InlineData(16, "2026-01-05..2026-01-11 2026-01-12..2026-01-18")]
    public async Task WeeklyFigures_AfterAStop_AreAboutTheWeeksThatWereDue(int days, string expected)
    {
        await using var world = await PermitWorld.StartAsync();
        await world.GetPermitJobGrain(PermitJobs.MailDashboardJob).WakeAsync();
        await world.Cluster.StopAsync();
        world.Cluster.Clock.Advance(TimeSpan.FromDays(days));

        await world.Cluster.StartAgainAsync();

        await world.AdvanceUntilAsync(async () =>
            (await world.GetFinishedRunsAsync(PermitJobs.MailDashboardJob)).Count > 0
        );
        Assert.Equal(expected, string.Join(' ', world.Mails.DashboardMailIds));
    }

    [Fact]
    public async Task WeeklyFigures_RetriedOnALaterDay_AreAboutTheSameWeek()
    {
        await using var world = await PermitWorld.StartAsync();
        world.Mails.OnMail = _ => throw new DependencyUnavailableException("No space left on device.");
        Assert.NotNull((await world.RunScheduleAsync(PermitJobs.MailDashboardJob)).Error);
        await world.Cluster.StopAsync();
        world.Cluster.Clock.Advance(TimeSpan.FromDays(2));
        world.Mails.OnMail = _ => { };

        await world.Cluster.StartAgainAsync();

        await world.AdvanceUntilAsync(() => Task.FromResult(world.Mails.DashboardMailIds.Count > 0));
        Assert.Equal(["2025-12-29..2026-01-04"], world.Mails.DashboardMailIds);
    }

    [Fact]
    public async Task Reports_WhoseFirstRunIsOverAMonthLate_IncludeTheMonthThatWasDue()
    {
        await using var world = await PermitWorld.StartAsync();
        await world.SaveDossierAsync(new SampleDossier().WithState("refused", world.Now));
        await world.GetPermitJobGrain(PermitJobs.MonthlyReportsJob).WakeAsync();

        world.Cluster.Clock.Advance(TimeSpan.FromDays(70));
        await world.RunScheduleAsync(PermitJobs.MonthlyReportsJob);

        Assert.Equal(["75 2026-01 1", "75 2026-02 1"], world.Mails.ReportMailIds);
    }

    /// <summary>
    /// Holds back the state write that records a schedule's successful run, until the test releases it.
    /// </summary>
    private sealed class RunResultWriteBlocker(string schedule) : StorageInterceptor
    {
        private readonly TaskCompletionSource _released = new(TaskCreationOptions.RunContinuationsAsynchronously);
        private volatile bool _isHoldingWrite;

        public bool IsHoldingWrite => _isHoldingWrite;

        public void ReleaseWrite() => _released.SetResult();

        protected override void BeforeAccess(string state, bool writes) { }

        protected override async Task DelayWriteAsync(GrainId grain, object? state)
        {
            var isOutcome = state is ScheduleState { Run: null, LastSuccess: not null };
            if (isOutcome && grain.Key.ToString() == $"schedule:{schedule}")
            {
                _isHoldingWrite = true;
                await _released.Task.WaitAsync(Poll.Timeout, TimeProvider.System, CancellationToken.None);
            }
        }
    }
}
