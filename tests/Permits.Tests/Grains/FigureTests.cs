using Actors.Privacy;

namespace Actors.Permits.Tests.Grains;

/// <summary>
/// Tests what becomes of reported figures when dossiers arrive late or are removed. The clock starts on
/// Monday, 5 January 2026, at 9:00 in Paris.
/// </summary>
public sealed class FigureTests
{
    private static readonly DateTimeOffset s_december = new(2025, 12, 10, 12, 0, 0, TimeSpan.Zero);

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task LateDossiers_AfterTheReport_AreCorrectedInOneEmailADay()
    {
        await using var world = await StartWithReportAsync();

        await SaveAsync(world, 100_002, s_december);
        await SaveAsync(world, 100_003, s_december, department: "13");
        await world.RunScheduleAsync(PermitJobs.CorrectReportsJob);
        await SaveAsync(world, 100_004, s_december);
        await world.RunScheduleAsync(PermitJobs.CorrectReportsJob);

        Assert.Equal(["2026-01-05: 13 2025-12 0>1, 75 2025-12 1>2"], world.Mails.CorrectionMailIds);
        Assert.Equal(3, await ReadReportedAcceptancesAsync(world));

        // No one starts the job on the next day.
        world.Advance(TimeSpan.FromDays(1));
        await world.AdvanceUntilAsync(() => Task.FromResult(world.Mails.CorrectionMailIds.Count > 1));
        Assert.Equal("2026-01-06: 75 2025-12 2>3", world.Mails.CorrectionMailIds.Last());
        Assert.Equal(["75 2025-12 1"], world.Mails.ReportMailIds);
    }

    [Fact]
    public async Task CorrectedReport_OnceItsCorrectionIsEmailed_SaysWhen()
    {
        await using var world = await StartWithReportAsync();
        var reports = world.Cluster.Services.GetRequiredService<ReportStore>();
        await SaveAsync(world, 100_002, s_december);

        await world.RunScheduleAsync(PermitJobs.CorrectReportsJob);

        var corrected = (await reports.ReadAsync("75", new(2025, 12, 1), Cancellation))!;
        Assert.Equal((2, 2), (corrected.Revision, corrected.NotifiedRevision));
        Assert.True(corrected.NotifiedAt >= corrected.ComputedAt);
    }

    [Fact]
    public async Task ClosedDossier_WithoutTheTimeOfItsDecision_IsReportedWithANote_AndEmailsNoOne()
    {
        await using var world = await PermitWorld.StartAsync();
        var dossier = new SampleDossier().WithState("closed", s_december).WithDates(new(2026, 1, 1), ends: null);
        dossier.Json["metadata"]!["processed_at"] = null;
        await world.SaveDossierAsync(dossier);

        await world.RunScheduleAsync(PermitJobs.MailAlertsJob);
        await world.RunScheduleAsync(PermitJobs.MonthlyReportsJob);

        var december = await BuildAsync(world, "2025-12");
        Assert.Empty(world.Mails.AlertMailIds);
        Assert.Equal((1, 1), (december.Current.Accepted, await ReadReportedAcceptancesAsync(world)));
        var note = Assert.Single(december.ListFootnotes([december.Current], Language.English));
        Assert.Contains("estimated day", note.ToString(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Correction_WhoseEmailCannotBeQueued_IsSentByTheNextRun()
    {
        await using var world = await StartWithReportAsync();
        await SaveAsync(world, 100_002, s_december);
        world.Mails.OnMail = _ => throw new DependencyUnavailableException("No space left on device.");
        Assert.NotNull((await world.RunScheduleAsync(PermitJobs.CorrectReportsJob)).Error);

        world.Mails.OnMail = _ => { };
        await world.RunScheduleAsync(PermitJobs.CorrectReportsJob);

        Assert.Equal(["2026-01-05: 75 2025-12 1>2"], world.Mails.CorrectionMailIds);
    }

    [Fact]
    public async Task Reports_FoundOutdatedByTheFirstRun_AreCorrectedWithoutAnEmail()
    {
        await using var world = await PermitWorld.StartAsync();
        await world.RunScheduleAsync(PermitJobs.FetchDossiersJob);
        await SaveAsync(world, 100_001, s_december);
        var report = world.Cluster.Grains.GetReportGrain(new ReportKey("75", new(2025, 12, 1)));
        await report.ComputeAsync("Paris");
        await report.MailAsync();
        await SaveAsync(world, 100_002, s_december);

        await world.RunScheduleAsync(PermitJobs.CorrectReportsJob);

        Assert.Empty(world.Mails.CorrectionMailIds);
        Assert.Equal(2, await ReadReportedAcceptancesAsync(world));
    }

    [Fact]
    public async Task AnotherSource_WithOtherDossiers_SendsNoCorrection()
    {
        await using var world = await StartWithReportAsync();

        world.DossierSource.Identity = "another";
        world.DossierSource.OnSync = _ => throw new DossierSourceException("The first import was interrupted.");
        await SaveAsync(world, 100_002, s_december);
        await world.RunScheduleAsync(PermitJobs.CorrectReportsJob);
        await SaveAsync(world, 100_003, s_december);
        world.DossierSource.OnSync = _ => Task.FromResult(1L);
        await world.RunScheduleAsync(PermitJobs.CorrectReportsJob);

        Assert.Empty(world.Mails.CorrectionMailIds);
        Assert.Equal(3, await ReadReportedAcceptancesAsync(world));
    }

    [Fact]
    public async Task Erasure_OfDecidedAndOpenDossiers_KeepsTheFinishedMonths_AndSendsNoCorrection()
    {
        await using var world = await StartWithReportAsync();
        var open = new SampleDossier().WithNumber(100_002).WithState("initiated", s_december.AddDays(-20));
        await world.SaveDossierAsync(open);
        var before = await BuildAsync(world, "2026-01");

        var erasures = world.Cluster.Services.GetRequiredService<ErasureStore>();
        foreach (var key in (string[])["123-100001", open.Key])
        {
            await erasures.RequestAsync(DossierErasureKinds.Dossier, key, Cancellation);
            await world.AdvanceUntilAsync(async () =>
                await world.Cluster.Grains.GetDossierGrain(key).GetAsync() is null
            );
        }

        await world.RunScheduleAsync(PermitJobs.CorrectReportsJob);

        var after = await BuildAsync(world, "2026-01");
        Assert.Equal((1, 1, 12), (before.Months[^2].Accepted, before.Months[^2].Backlog, before.Months[^2].MedianDays));
        Assert.Equal(PermitSample.ToJson(before.Months[..^1]), PermitSample.ToJson(after.Months[..^1]));
        Assert.Equal((1, 0), (before.Current.Backlog, after.Current.Backlog));
        Assert.Empty(world.Mails.CorrectionMailIds);
        var week = await BuildAsync(world, "2025-12-08..2025-12-14");
        Assert.Equal((1, 1, 12), (week.Current.Accepted, week.Current.Backlog, week.Current.MedianDays));
        Assert.Equal(new DateOnly(2026, 1, 6), week.ListsCompleteFrom);
    }

    [Fact]
    public async Task Retention_OfADossier_KeepsItsMonths()
    {
        await using var world = await StartWithReportAsync();
        var before = await BuildAsync(world, "2025-12");

        await world.Cluster.StopAsync();
        world.Cluster.Clock.Advance(TimeSpan.FromDays(4 * 365));
        await world.Cluster.StartAgainAsync();
        await world.AdvanceUntilAsync(async () =>
            await world.Cluster.Grains.GetDossierGrain("123-100001").GetAsync() is null
        );

        Assert.Equal(
            PermitSample.ToJson(before.Months),
            PermitSample.ToJson((await BuildAsync(world, "2025-12")).Months)
        );
    }

    [Fact]
    public async Task Report_DueWhileTheSourceIsDown_IsSent_AndSaysUpToWhenItsDataGoes()
    {
        await using var world = await StartWithReportAsync();
        await SaveAsync(world, 100_002, world.Now, department: "13");
        world.DossierSource.OnSync = _ => throw new DossierSourceException("Kinto is down.");

        world.Advance(TimeSpan.FromDays(27));
        var run = await world.RunScheduleAsync(PermitJobs.MonthlyReportsJob);

        Assert.Null(run.Error);
        Assert.Contains("75 2026-01 1", world.Mails.ReportMailIds);
        Assert.Contains("2026-01 2", world.Mails.TotalMailIds);
        var gap = (await BuildAsync(world, "2026-01")).Gap!;
        Assert.Equal((new DateTime(2026, 1, 5), true), (gap.Since!.Value.Date, gap.IsSourceLate));
        Assert.NotEqual(true, (await BuildAsync(world, "2025-12")).Gap?.IsSourceLate);
    }

    [Theory]
    [InlineData(PermitJobs.MailDashboardJob)]
    [InlineData(PermitJobs.MailAlertsJob)]
    [InlineData(PermitJobs.MailInstructorsJob)]
    [InlineData(PermitJobs.CorrectReportsJob)]
    public async Task JobThatEmails_ReadsTheSourceFirst(string job)
    {
        await using var world = await PermitWorld.StartAsync();
        var reads = 0;
        world.DossierSource.OnSync = _ => Task.FromResult<long>(Interlocked.Increment(ref reads));

        await world.RunScheduleAsync(job);

        Assert.Equal(1, reads);
    }

    [Fact]
    public async Task OpenAlerts_OfADayWithoutTheSource_StayUnknown()
    {
        await using var world = await StartWithReportAsync();
        await world.AdvanceUntilAsync(() => IsObservedAsync(world, new(2026, 1, 5)));
        world.DossierSource.OnSync = _ => throw new DossierSourceException("Kinto is down.");
        world.Advance(TimeSpan.FromDays(2));
        await world.AdvanceUntilAsync(async () => !await IsObservedAsync(world, new(2026, 1, 7)));

        world.Advance(TimeSpan.FromDays(1));
        world.DossierSource.OnSync = _ => Task.FromResult(0L);
        await world.RunScheduleAsync(PermitJobs.MailDashboardJob);

        Assert.Equal(0, (await BuildAsync(world, "2026-01-05..2026-01-05")).Current.OpenAlerts);
        Assert.Null((await BuildAsync(world, "2026-01-07..2026-01-07")).Current.OpenAlerts);
    }

    [Fact]
    public async Task OpenAlerts_WhenTwoLeadersRecordedTheSameGap_StayUnknown()
    {
        await using var world = await PermitWorld.StartAsync();
        var figures = world.Cluster.Services.GetRequiredService<FigureStore>();
        var observed = new DayTotal(PermitMeasures.OpenAlerts, new(2025, 12, 1), FigureObserver.Observed, 1);
        await figures.AddAsync([observed], Cancellation);

        await figures.AddAsync([observed with { Day = new(2025, 12, 2), Amount = -2 }], Cancellation);

        Assert.Equal(0, (await BuildAsync(world, "2025-12-01..2025-12-01")).Current.OpenAlerts);
        Assert.Null((await BuildAsync(world, "2025-12-02..2025-12-02")).Current.OpenAlerts);
    }

    [Fact]
    public async Task OpenAlerts_OfAPastDay_AreThoseThatWereObserved()
    {
        await using var world = await PermitWorld.StartAsync();
        var dossier = new SampleDossier().WithState("closed", world.Now).WithDates(new(2026, 1, 1), ends: null);
        await world.SaveDossierAsync(dossier);
        var figures = world.Cluster.Services.GetRequiredService<FigureStore>();
        var day = new DateOnly(2026, 1, 5);
        await world.AdvanceUntilAsync(async () =>
            (await figures.ReadLevelsAsync(PermitMeasures.OpenAlerts, [day], Cancellation))[day]
                .Exists(level => level.Dimension == "75")
        );

        world.Advance(TimeSpan.FromDays(1));
        await world.SaveDossierAsync(
            dossier.WithState("closed", world.Now).WithDates(new(2026, 1, 1), new(2026, 2, 1))
        );

        var overview = await BuildAsync(world, "2026-01-06..2026-01-06");
        Assert.Equal(
            (0, 1, null),
            (overview.Current.OpenAlerts, overview.Previous.OpenAlerts, overview.Months[^2].OpenAlerts)
        );
    }

    /// <summary>Starts an office that has emailed December's report, with one accepted dossier.</summary>
    private static async Task<PermitWorld> StartWithReportAsync()
    {
        var world = await PermitWorld.StartAsync(options => options.Source = new("http://kinto.invalid"));
        await SaveAsync(world, 100_001, s_december);
        await world.RunScheduleAsync(PermitJobs.MonthlyReportsJob);
        return world;
    }

    private static Task<SaveDossierStatus> SaveAsync(
        PermitWorld world,
        long number,
        DateTimeOffset acceptedAt,
        string department = "75"
    )
    {
        var dossier = new SampleDossier()
            .WithNumber(number)
            .WithState("initiated", acceptedAt.AddDays(-12))
            .WithState("closed", acceptedAt);
        dossier.Json["metadata"]!["group"]!["id"] = department;
        return world.SaveDossierAsync(dossier);
    }

    /// <remarks>Only the scheduler records. A test that did so too would race with it.</remarks>
    private static async Task<bool> IsObservedAsync(PermitWorld world, DateOnly day)
    {
        var figures = world.Cluster.Services.GetRequiredService<FigureStore>();
        var levels = await figures.ReadLevelsAsync(PermitMeasures.OpenAlerts, [day], Cancellation);
        return levels[day].Exists(level => level.Dimension is FigureObserver.Observed);
    }

    private static Task<Overview> BuildAsync(PermitWorld world, string period) =>
        world
            .Cluster.Services.GetRequiredService<OverviewBuilder>()
            .BuildAsync(FigurePeriod.Parse(period)!, group: null, showsSamples: false, Cancellation);

    private static async Task<int> ReadReportedAcceptancesAsync(PermitWorld world)
    {
        var stored = await world
            .Cluster.Services.GetRequiredService<ReportStore>()
            .ReadAsync("75", new(2025, 12, 1), Cancellation);
        return ReportedDecisions.From(stored!.Report).Accepted;
    }
}
