namespace Actors.Tallying.Tests.Stores;

// This part tests the totals, and what retention leaves of attendance.
public abstract partial class AttendanceConformance<THarness>
{
    private static readonly DateTimeOffset s_firstEvening = new(2031, 1, 6, 18, 0, 0, TimeSpan.Zero);
    private static readonly DayRange s_january = new(new(2031, 1, 1), new(2031, 1, 31));
    private static readonly DayRange s_year = new(new(2031, 1, 1), new(2031, 12, 31));

    private ArrivalStore Arrivals => Storage.GetService<ArrivalStore>();

    private VisitorReader Visitors => Storage.GetService<VisitorReader>();

    [Fact]
    public async Task Totals_ThroughRepeatsUndosReplacementsAndANewIndex_CountEachCheckInOnce()
    {
        var ada = await AddStudentAsync("Ada", session: null);
        var bob = await AddStudentAsync("Bob", session: null);
        await Scans.EnterAsync(ada, s_firstEvening);
        await Scans.EnterAsync(ada, s_firstEvening);
        await Scans.EnterAsync(ada, s_firstEvening.AddHours(1), "lounge");
        var mistake = await Scans.EnterAsync(bob, s_firstEvening.AddDays(1));
        Assert.Equal(
            ["01-06 check-ins 3", "01-06 visits 1", "01-07 check-ins 1", "01-07 visits 1"],
            await ListTotalsAsync()
        );

        await Scans.UndoAsync(mistake);
        var replacement = await AddStudentAsync("Ada", session: null);
        await Scans.MoveAsync(ada, replacement);
        Assert.Equal(["01-06 check-ins 3", "01-06 visits 1"], await ListTotalsAsync());

        await Scans.EnterAsync(bob, s_firstEvening.AddMinutes(5));
        await Storage
            .GetService<Tables>()
            .WriteAsync(
                "DELETE FROM tally_entry; DELETE FROM tally_attendee; DELETE FROM tally_attendee_cursor",
                parameters: null,
                Cancellation
            );
        Assert.Equal(["01-06 check-ins 4", "01-06 visits 2"], await ListTotalsAsync());
    }

    [Fact]
    public async Task Totals_AfterANewTimeZoneAndTicketType_KeepThePastCheckInAsItWas()
    {
        var ada = await AddStudentAsync("Ada", session: null);
        await Scans.EnterAsync(ada, s_firstEvening);
        await UpdateIndexAsync(Index);

        var certificates = Storage.GetService<CertificateStore>();
        var stored = (await certificates.FindAsync(ada)).Content!;
        await certificates.SaveAsync(stored with { Type = "vip", Revision = stored.Revision + 1 }, "ABCD1234");
        var tokyo = EntryRules.CreateDefault("Asia/Tokyo");
        await Storage.GetService<CampaignStore>().PutDetailsAsync("expo", tokyo, revision: 1, Cancellation);
        await Scans.EnterAsync(ada, s_firstEvening.AddDays(7));
        await UpdateIndexAsync(Index);

        var totals = await Arrivals.ListTotalsAsync("expo", Cancellation);
        Assert.Equal(
            [(6, "", 1L), (14, "vip", 1L)],
            totals.Select(total => (total.Day.Day, total.Type, total.CheckIns))
        );
    }

    [Fact]
    public async Task Totals_TickAndCheckInOfOneDay_AreOneVisitUntilBothAreTakenBack()
    {
        var ada = await AddStudentAsync("Ada", session: null);
        var tick = new RegisterTick(ada, new(2031, 1, 6), SessionId: null);

        await Ticks.AddAsync("expo", tick, s_firstEvening, Cancellation);
        await Ticks.AddAsync("expo", tick, s_firstEvening, Cancellation);
        Assert.Equal(["01-06 visits 1"], await ListTotalsAsync());

        var late = await Scans.EnterAsync(ada, s_firstEvening);
        Assert.Equal(["01-06 check-ins 1", "01-06 visits 1"], await ListTotalsAsync());

        await Scans.UndoAsync(late);
        Assert.Equal(["01-06 visits 1"], await ListTotalsAsync());

        await Ticks.RemoveAsync("expo", [tick], Cancellation);
        Assert.Empty(await ListTotalsAsync());
    }

    [Fact]
    public async Task Totals_OfTheSampleEvent_AreOnlyInItsOwnReport()
    {
        var sample = SampleIds.Create(Guid.NewGuid());
        var ticket = new CertificateInfo(Guid.NewGuid(), sample, [], [], null, null, 1, Revoked: false, "AC1:");
        await Storage.GetService<CertificateStore>().SaveAsync(ticket, "ABCD1234");
        await new SampleScans(Storage) { Campaign = sample }.EnterAsync(ticket.Id, s_firstEvening);

        Assert.True(await Index.TryCatchUpAsync(sample, Cancellation));

        Assert.Empty(await ListTotalsAsync());
        Assert.Equal(1, Assert.Single(await Arrivals.ListTotalsAsync(sample, Cancellation)).CheckIns);
    }

    [Fact]
    public async Task Totals_OfScansThatExpireBeforeTheyAreIndexed_CountThemFirstAndKeepThem()
    {
        var (_, ada, _) = await RunClubAsync();

        Assert.Equal(5, await ApplyScanRetentionAsync());
        var replacement = await AddStudentAsync("Ada", session: null);
        await Scans.MoveAsync(ada, replacement);

        string[] visits = ["01-06 visits 2", "01-13 visits 2", "01-20 visits 1", "01-27 visits 2", "02-03 visits 2"];
        Assert.Equal(
            visits,
            (await ListTotalsAsync()).Where(line => line.Contains("visits", StringComparison.Ordinal))
        );
        Assert.Equal(2, await CountVisitorsAsync(s_january));
        Assert.Equal(2, await CountVisitorsAsync(new(new(2031, 1, 13), new(2031, 1, 13))));
        Assert.Equal(2, await CountVisitorsAsync(new(new(2031, 1, 13), new(2032, 6, 1))));
        Assert.Null(await CountVisitorsAsync(new(new(2031, 1, 10), new(2031, 1, 21))));
    }

    [Fact]
    public async Task Attendance_OfAClubWhoseFirstScansHaveExpired_CallsNoOneAbsentWhoMayHaveCome()
    {
        var (weeks, _, _) = await RunClubAsync();
        var before = await ListSessionFiguresAsync();

        await ApplyScanRetentionAsync();

        var register = await ReadRegisterAsync(Register.AllDays);
        Assert.Equal(["Ada C???C", "Bob C???C", "Cy ????-"], Describe(register));
        Assert.Equal(new DateOnly(2031, 1, 28), register.CompleteFrom);
        Assert.Equal((3, 1, 2), before[2]);
        Assert.Equal(before, await ListSessionFiguresAsync());
        var second = new AttendeeFilter(Scans.Rules, Storage.Clock.GetUtcNow(), AttendeeStatuses.NoShow);
        foreach (
            var filter in new[] { second with { SessionId = weeks[1].Id }, second with { Day = GetDay(weeks[1]) } }
        )
        {
            var absent = await Store.ListAsync("expo", new(), filter, certificate: null, Cancellation);
            Assert.Equal(["Cy"], absent.Items.Select(line => line.Name));
        }

        async Task<List<(long Expected, long Came, long? NoShows)>> ListSessionFiguresAsync()
        {
            await UpdateIndexAsync(Index);
            var all = new TimeWindow(weeks[0].Start, weeks[^1].End);
            var page = await Storage
                .GetService<SessionAttendanceStore>()
                .PageAsync("expo", Scans.Rules, all, new(), Storage.Clock.GetUtcNow(), Cancellation);
            return [.. page.Items.Select(figures => (figures.Expected, figures.Came, figures.NoShows))];
        }
    }

    [Fact]
    public async Task Breakdown_OfAFestivalWhoseMiddleDayHasExpired_StaysAsItWas()
    {
        Storage.Clock.SetUtcNow(s_firstEvening);
        Scans.Rules = Scans.Rules with { Event = new("UTC", new(2031, 1, 6), new(2031, 1, 8)) };
        var ada = await AddStudentAsync("Ada", session: null);
        await AddStudentAsync("Bob", session: null);
        foreach (var day in Enumerable.Range(0, 3))
        {
            await Scans.EnterAsync(ada, s_firstEvening.AddDays(day));
        }

        Storage.Clock.Advance(TimeSpan.FromDays(400));
        var before = await ReadBreakdownAsync();

        Assert.Equal(1, await ApplyScanRetentionAsync());

        Assert.Equal([1L, 1L, 1L], before.Select(count => count.NoShows));
        Assert.Equal(before, await ReadBreakdownAsync());

        async Task<IReadOnlyList<AttendanceCount>> ReadBreakdownAsync()
        {
            await UpdateIndexAsync(Index);
            var filter = new AttendeeFilter(Scans.Rules, Storage.Clock.GetUtcNow());
            var counts = await Store.GetBreakdownAsync("expo", filter, Cancellation);
            return await Storage.GetService<BreakdownCompleter>().CompleteAsync("expo", filter, counts, Cancellation);
        }
    }

    [Fact]
    public async Task Totals_OfExpiredTicks_Stay()
    {
        var (weeks, _, cy) = await RunClubAsync();
        await Ticks.AddAsync("expo", new(cy, GetDay(weeks[4]), weeks[4].Id), weeks[4].End, Cancellation);
        var before = await ListTotalsAsync();

        await ApplyScanRetentionAsync();

        Assert.Empty(await Ticks.ListAsync([cy], Cancellation));
        Assert.Contains("02-03 visits 3", before, StringComparer.Ordinal);
        Assert.Equal(before, await ListTotalsAsync());
        Assert.Equal(3, await CountVisitorsAsync(s_year));
        var register = await ReadRegisterAsync(Register.AllDays);
        Assert.Contains("Cy ?????", Describe(register), StringComparer.Ordinal);
        Assert.Equal(3, register.CountArrived(register.Dates[4]));
    }

    [Fact]
    public async Task Visitors_OfAFinishedMonth_IgnoreLostNamesAndFollowALateScan()
    {
        Storage.Clock.SetUtcNow(s_firstEvening);
        var weeks = await AddCourseAsync();
        var tickets = new List<Guid>();
        foreach (var week in weeks)
        {
            tickets.Add(await AddStudentAsync("Ada", week));
            await Scans.EnterAsync(tickets[^1], week.Start);
        }

        Storage.Clock.Advance(TimeSpan.FromDays(40));
        Assert.Equal(1, await CountVisitorsAsync(s_january));

        foreach (var (index, ticket) in tickets.Index())
        {
            await RenameAsync(ticket, $"Erased {index}");
        }

        Assert.Equal(1, await CountVisitorsAsync(s_january));

        var late = await Scans.EnterAsync(await AddStudentAsync("Bob", weeks[1]), weeks[1].Start);
        Assert.Equal(2, await CountVisitorsAsync(s_january));
        Assert.Equal(2, await CountVisitorsAsync(new(GetDay(weeks[1]), GetDay(weeks[1]))));

        await Scans.UndoAsync(late);
        Assert.Equal(1, await CountVisitorsAsync(new(GetDay(weeks[1]), GetDay(weeks[1]))));
    }

    [Fact]
    public async Task Visitors_OfARunningMonth_AreCountedAgainOnlyAfterAChangeThatConcernsThem()
    {
        Storage.Clock.SetUtcNow(s_firstEvening);
        var weeks = await AddCourseAsync();
        var first = await AddStudentAsync("Ada", weeks[0]);
        var second = await AddStudentAsync("Ada", weeks[1]);
        await Scans.EnterAsync(first, weeks[0].Start);
        await Scans.EnterAsync(second, weeks[1].Start);
        Storage.Clock.SetUtcNow(weeks[1].End);
        var counted = await ReadAsync();
        Assert.Equal(1, counted!.Get().Visitors);

        var bob = await AddStudentAsync("Bob", weeks[1]);
        Assert.Same(counted, await ReadAsync());

        await RenameAsync(second, "Cy");
        Assert.Equal(2, await CountVisitorsAsync(s_january));

        var entry = await Scans.EnterAsync(bob, weeks[1].Start);
        Assert.Equal(3, await CountVisitorsAsync(s_january));

        await Scans.UndoAsync(entry);
        Assert.Equal(2, await CountVisitorsAsync(s_january));

        async Task<VisitorCounts?> ReadAsync()
        {
            await UpdateIndexAsync(Index);
            var totals = await Arrivals.ListTotalsAsync("expo", Cancellation);
            return (await Visitors.ReadAsync("expo", totals, [s_january], Cancellation))[s_january];
        }
    }

    [Fact]
    public async Task Visitors_OfATransferredTicket_AreBothHolders()
    {
        var ada = await AddStudentAsync("Ada", session: null);
        await Scans.EnterAsync(ada, s_firstEvening);
        var bob = await AddStudentAsync("Bob", session: null);
        await Scans.MoveAsync(ada, bob, isTransfer: true);
        await Scans.EnterAsync(bob, s_firstEvening.AddDays(1));

        Assert.Equal(2, await CountVisitorsAsync(s_january));
    }

    /// <summary>Holds five weekly evenings, and lets 400 days pass. Ada comes to all, Bob misses the third, and Cy all.</summary>
    private async Task<(List<EventSession> Weeks, Guid Ada, Guid Cy)> RunClubAsync()
    {
        Storage.Clock.SetUtcNow(s_firstEvening);
        Scans.Rules = Scans.Rules with { Event = Scans.Rules.Event with { HasSessions = true } };
        var ada = await AddStudentAsync("Ada", session: null);
        var bob = await AddStudentAsync("Bob", session: null);
        var cy = await AddStudentAsync("Cy", session: null);
        var weeks = new List<EventSession>();
        foreach (var week in Enumerable.Range(0, 5))
        {
            weeks.Add(await AddSessionAsync(s_firstEvening.AddDays(7 * week)));
            Guid[] present = week == 2 ? [ada] : [ada, bob];
            foreach (var ticket in present)
            {
                await Scans.EnterAsync(ticket, weeks[^1].Start);
            }
        }

        Storage.Clock.Advance(TimeSpan.FromDays(400));
        return (weeks, ada, cy);
    }

    private Task<long> ApplyScanRetentionAsync() =>
        Storage
            .GetService<LogRetentionStore>()
            .DeleteBeforeAsync(
                Storage.Clock.GetUtcNow().AddDays(-365),
                SampleScans.GetRules(Scans.Rules),
                Cancellation
            );

    private async Task<List<string>> ListTotalsAsync()
    {
        await UpdateIndexAsync(Index);
        var totals = await Storage
            .GetService<TotalReader>()
            .ListDaysAsync([TallyTotals.CheckIns, TallyTotals.Visits], new(s_year.From, s_year.To), Cancellation);
        return [.. totals.Select(total => $"{total.Day:MM-dd} {total.Measure.Split('.')[1]} {total.Amount}")];
    }

    private async Task<long?> CountVisitorsAsync(DayRange period)
    {
        await UpdateIndexAsync(Index);
        var totals = await Arrivals.ListTotalsAsync("expo", Cancellation);
        return (await Visitors.ReadAsync("expo", totals, [period], Cancellation))[period]?.Get().Visitors;
    }
}
