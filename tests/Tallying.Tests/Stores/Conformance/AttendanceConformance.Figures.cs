namespace Actors.Tallying.Tests.Stores;

// This part tests that all queries agree on a figure.
public abstract partial class AttendanceConformance<THarness>
{
    [Theory]
    [InlineData(null, 6, 4, 1)]
    [InlineData(20, 5, 4, 1)]
    [InlineData(21, 3, 0, 0)]
    public async Task Figures_OnTheFirstNightWithWithdrawnTickets_AgreeInAllQueries(
        int? day,
        long expected,
        long arrived,
        long noShows
    )
    {
        await CreateConferenceAsync();
        await AddWithdrawnTicketsAsync();
        DateOnly? date = day is { } number ? new DateOnly(2026, 11, number) : null;
        var filter = Everybody with { Now = AtParis(Saturday, 2), Day = date };

        var live = await Store.GetAttendanceAsync("expo", filter, Cancellation);
        var statuses = await Store.CountByStatusAsync("expo", filter, Cancellation);

        Assert.Equal((expected, arrived, noShows), (live.People, live.Came, live.NoShows));
        Assert.Equal((arrived, live.NotArrived), (statuses.Came, statuses.Expected));
        Assert.Equal(arrived, await CountExportedAsync(filter with { Status = "came" }));
        Assert.Equal(live.NotArrived, await CountExportedAsync(filter with { Status = "expected" }));
        Assert.Equal(noShows, await CountExportedAsync(filter with { Status = "no-show" }));
        if (date is null)
        {
            var totals = await Overviews.GetTotalsAsync("expo", Cancellation);
            Assert.Equal((expected, arrived), (totals.Attendees, totals.CheckedIn));
        }
        else
        {
            var lines = await Store.GetBreakdownAsync("expo", filter with { ZoneId = Zone.MainId }, Cancellation);
            Assert.Equal(expected, lines.Sum(line => line.Expected));
            Assert.Equal((arrived, noShows), (lines.Sum(line => line.Came), lines.Sum(line => line.NoShows)));
        }
    }

    [Fact]
    public async Task Stays_WithMissingAndUndoneScans_PairOnlyWhatWasScanned()
    {
        var ada = await SaveCertificateAsync(Guid.NewGuid());
        await Scans.ExitAsync(ada);
        await Scans.EnterAsync(ada);
        await Scans.ExitAsync(ada);
        await Scans.EnterAsync(ada);
        await Scans.UndoAsync(await Scans.ExitAsync(ada));

        var stays = AttendeeStay.List(Assert.Single(await Store.FindAsync("expo", [ada], Cancellation)), Scans.Time);

        Assert.Equal(
            [(false, true), (true, true), (true, false)],
            stays.Select(stay => (stay.Entry.HasValue, stay.Exit.HasValue))
        );
    }

    [Theory]
    [InlineData(null)]
    [InlineData(Zone.MainId)]
    public async Task Inside_WithARevokedOrBlockedTicket_IsListedCountedAndExported(string? zone)
    {
        await AddWithdrawnTicketsAsync();
        var filter = Everybody with { Now = AtParis(Friday, 11), Status = "inside", ZoneId = zone };

        var list = await Store.ListAsync("expo", new(), filter, certificate: null, Cancellation);
        var counts = await Store.CountByStatusAsync("expo", filter, Cancellation);
        var revoked = Assert.Single(list.Items, line => line.Revoked);
        var attendee = Assert.Single(await Store.FindAsync("expo", [revoked.Id], Cancellation));

        Assert.Equal(("inside", "inside"), (revoked.Status, attendee.GetStatus(filter.Rules, filter.Now)));
        Assert.Equal((2, 0, 1), (counts.Inside, counts.CheckedOut, counts.Revoked));
        var audiences = Storage.GetService<AudienceStore>();
        var addressees = await audiences.ListAddresseesAsync("expo", filter, null, null, Cancellation);
        Assert.Equal(2, addressees.Count);
        Assert.Equal(2, await CountExportedAsync(filter));
    }

    [Theory]
    [InlineData(18, 0)]
    [InlineData(20, 2)]
    public async Task NoShows_OfAnEveningTalk_CountFromItsStart(int hour, long noShows)
    {
        await SaveCertificatesAsync(2);
        await UpdateIndexAsync(Index);
        var rules = Scans.Rules with { Event = new EventDetails("Europe/Paris", Friday, StartTime: new(19, 30)) };

        var attendance = await Store.GetAttendanceAsync("expo", new(rules, AtParis(Friday, hour)), Cancellation);

        Assert.Equal((2, noShows), (attendance.NotArrived, attendance.NoShows));
    }

    [Fact]
    public async Task NoShows_OfAnAllDayEvent_CountFromMidnightButNotForTheDayBefore()
    {
        await SaveCertificatesAsync(2);
        await UpdateIndexAsync(Index);
        var rules = Scans.Rules with
        {
            Event = new EventDetails("Europe/Paris", Saturday),
            Zones = [new Zone(Zone.MainId, DayEnds: new(4, 0))],
        };
        var filter = new AttendeeFilter(rules, AtParis(Saturday, 2), AttendeeStatuses.NoShow);

        Assert.Equal(2, await CountExportedAsync(filter));
        Assert.Equal(0, await CountExportedAsync(filter with { Day = Friday }));
    }

    [Theory]
    [InlineData(EntryPolicy.Once, null, null, 1)]
    [InlineData(EntryPolicy.Once, null, EntryPolicy.Daily, 2)]
    [InlineData(EntryPolicy.Daily, null, EntryPolicy.Once, 2)]
    [InlineData(EntryPolicy.Limited, 1, null, 1)]
    [InlineData(EntryPolicy.Limited, 2, null, 3)]
    public async Task Figures_OnTheSecondDay_OmitUsedUpTickets(
        EntryPolicy policy,
        int? max,
        EntryPolicy? vipPolicy,
        long expected
    )
    {
        await CreateConferenceAsync();
        var rules = Scans.Rules with
        {
            Zones = [Scans.Rules.Zones[0] with { Policy = policy, Max = max }],
            Types = [Scans.Rules.Types[0], new("vip", Policy: vipPolicy)],
        };
        var filter = new AttendeeFilter(rules, AtParis(Saturday, 12), Day: Saturday);

        var live = await Store.GetAttendanceAsync("expo", filter, Cancellation);
        var lines = await Store.GetBreakdownAsync("expo", filter, Cancellation);

        Assert.Equal((expected, expected), (live.People, live.NoShows));
        Assert.Equal((expected, expected), (lines.Sum(line => line.Expected), lines.Sum(line => line.NoShows)));
    }

    [Fact]
    public async Task Visits_OverSeveralMonths_CountEachVisitorOnceAndOmitUndoneEntries()
    {
        var visits = Storage.GetService<VisitStore>();
        await CreateConferenceAsync();
        var member = await SaveCertificateAsync(Guid.NewGuid());
        await Scans.EnterAsync(member, AtParis(Saturday, 10));
        await Scans.EnterAsync(member, AtParis(Friday.AddMonths(2), 10));
        await Scans.UndoAsync(await Scans.EnterAsync(member, AtParis(Friday.AddMonths(3), 10)));
        await UpdateIndexAsync(Index);
        var range = new DayRange(Friday, Friday.AddMonths(2));

        var undone = new DayRange(Friday.AddMonths(3), Friday.AddMonths(3));
        Assert.True(await visits.HasEntriesAsync("expo", Everybody.Rules, range, Cancellation));
        Assert.False(await visits.HasEntriesAsync("expo", Everybody.Rules, undone, Cancellation));
        Assert.Equal((3, 5), await CountAsync(Everybody, range));
        Assert.Equal((2, 3), await CountAsync(Everybody, new DayRange(Friday, Friday)));
        Assert.Equal((1, 1), await CountAsync(Everybody with { ZoneId = Zone.MainId, Type = "vip" }, range));

        async Task<(long Visitors, long Entries)> CountAsync(AttendeeFilter filter, DayRange days)
        {
            var totals = await Arrivals.ListTotalsAsync("expo", Cancellation);
            var counts = await Visitors.ReadAsync("expo", totals, [days], Cancellation);
            var selected = totals.Where(total => days.Contains(total.Day) && (filter.Type ?? total.Type) == total.Type);
            return (
                counts[days]!.Get(filter.ZoneId, filter.Type).Visitors,
                selected.Where(total => (filter.ZoneId ?? total.Zone) == total.Zone).Sum(total => total.CheckIns)
            );
        }
    }

    /// <summary>Adds a revoked and a blocked ticket that were used on Friday, and an unused blocked one.</summary>
    private async Task AddWithdrawnTicketsAsync()
    {
        foreach (var (isRevoked, isUsed) in new[] { (true, true), (false, true), (false, false) })
        {
            var ticket = new CertificateInfo(Guid.NewGuid(), "expo", [], [], null, null, 1, isRevoked, "AC1:");
            await Storage.GetService<CertificateStore>().SaveAsync(ticket with { Blocked = !isRevoked }, "ABCD1234");
            if (isUsed)
            {
                await Scans.EnterAsync(ticket.Id, AtParis(Friday, 10));
            }
        }

        await UpdateIndexAsync(Index);
    }

    private async Task<long> CountExportedAsync(AttendeeFilter filter)
    {
        using var snapshot = await Store.TakeSnapshotAsync("expo", filter, Cancellation);
        return snapshot.Read(Cancellation).Count();
    }
}
