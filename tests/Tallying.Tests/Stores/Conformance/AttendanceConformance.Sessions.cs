namespace Actors.Tallying.Tests.Stores;

public abstract partial class AttendanceConformance<THarness>
{
    [Theory]
    [InlineData(-1, null)]
    [InlineData(0, 1L)]
    public async Task SessionFigures_AroundItsEnd_IncludeThePassInEveryView(int minutesAfterEnd, long? noShows)
    {
        Scans.Rules = Scans.Rules with { Event = Scans.Rules.Event with { HasSessions = true } };
        var session = await AddSessionAsync(Scans.Time);
        var next = await AddSessionAsync(Scans.Time.AddDays(7));
        await Scans.EnterAsync(await AddTicketAsync(session));
        await AddTicketAsync(session);
        await AddTicketAsync(next);
        await Scans.EnterAsync(await SaveCertificateAsync(Guid.NewGuid(), new TextPair("name", "Pass")));
        Assert.True(await Index.TryCatchUpAsync("expo", Cancellation));
        var now = session.End.AddMinutes(minutesAfterEnd);
        var filter = Everybody with { Now = now, SessionId = session.Id, ZoneId = Zone.MainId };
        var figures = Storage.GetService<SessionAttendanceStore>();

        var list = await Store.ListAsync("expo", new(), filter, certificate: null, Cancellation);
        var totals = await Store.GetAttendanceAsync("expo", filter, Cancellation);
        var day = Assert.Single(await Store.GetBreakdownAsync("expo", filter, Cancellation));
        var page = await figures.PageAsync("expo", Scans.Rules, new(session.Start, next.End), new(), now, Cancellation);
        var shown = await figures.FindCurrentOrNextAsync("expo", Scans.Rules, now, Cancellation);
        using var export = await Store.TakeSnapshotAsync("expo", filter, Cancellation);

        Assert.Equal([null, session.Id, session.Id], list.Items.Select(line => line.SessionId).Order());
        Assert.Equal((3, 2, noShows ?? 0), (totals.People, totals.Came, totals.NoShows));
        Assert.Equal(2, Assert.Single(totals.FirstEntries).Count);
        Assert.Equal((3, 2, noShows ?? 0), (day.Expected, day.Came, day.NoShows));
        Assert.Equal([new(session, 3, 2, noShows), new(next, 2, 0, NoShows: null)], page.Items);
        Assert.Equal(noShows is null ? new(session, 3, 2, null) : new SessionAttendance(next, 2, 0, null), shown);
        Assert.True(await figures.HasTicketsForAllDatesAsync("expo", now, Cancellation));
        Assert.False(await figures.HasTicketsForAllDatesAsync("other", now, Cancellation));
        Assert.Equal([session, session], export.Read(Cancellation).Select(line => line.Session).OfType<EventSession>());
    }

    [Fact]
    public async Task Figures_OfASeries_CountAnEarlierTicketOnlyOnTheDayOfItsEntry()
    {
        Scans.Rules = Scans.Rules with { Event = Scans.Rules.Event with { HasSessions = true } };
        var past = await AddSessionAsync(Scans.Time.AddDays(-7));
        await AddTicketAsync(past);
        await AddTicketAsync(past);
        await AddTicketAsync(await AddSessionAsync(Scans.Time.AddDays(7)));
        var current = await AddTicketAsync(await AddSessionAsync(Scans.Time));
        var pass = await SaveCertificateAsync(Guid.NewGuid(), new TextPair("name", "Pass"));
        var late = await AddTicketAsync(past);
        await Scans.EnterAsync(late);
        Assert.True(await Index.TryCatchUpAsync("expo", Cancellation));
        var today = Everybody with { Day = ZoneDays.GetDay(Scans.Rules, Scans.Rules.Zones[0], Scans.Time) };
        var counter = new TicketMailCounter(Storage.GetService<Tables>(), new FakeTimeProvider(Scans.Time));

        var list = await Store.ListAsync("expo", new(), today, certificate: null, Cancellation);
        var totals = await Overviews.GetTotalsAsync("expo", Cancellation, since: Scans.Time);
        var allMail = await counter.CountAsync("expo", Scans.Rules, Cancellation);
        var currentMail = await counter.CountAsync("expo", Scans.Rules, Cancellation, skipPastSessions: true);

        Assert.Equal(new[] { current, pass, late }.Order(), list.Items.Select(line => line.Id).Order());
        Assert.Equal((3, 0), (totals.Attendees, totals.CheckedIn));
        Assert.Equal((6, 3), (allMail.People, currentMail.People));
    }

    [Fact]
    public async Task ReadinessClasses_OfASeries_LeaveOutPastSessions()
    {
        await AddTicketAsync(await AddSessionAsync(Scans.Time.AddDays(-7)));
        await AddTicketAsync(await AddSessionAsync(Scans.Time));

        var classes = await Storage.GetService<ReadinessStore>().ListClassesAsync("expo", Scans.Time, Cancellation);

        Assert.True(Assert.Single(classes).IsForSession);
    }

    private async Task<EventSession> AddSessionAsync(DateTimeOffset start)
    {
        var session = new EventSession(Guid.NewGuid(), start, start.AddHours(1));
        await Storage.GetService<EventSessionStore>().AddAsync("expo", [session], Cancellation);
        return session;
    }

    private async Task<Guid> AddTicketAsync(EventSession session)
    {
        var (from, until) = session.GetValidity();
        var ticket = new CertificateInfo(Guid.NewGuid(), "expo", [], [], from, until, 1, Revoked: false, "AC1:");
        await Storage.GetService<CertificateStore>().SaveAsync(ticket with { SessionId = session.Id }, "ABCD1234");
        return ticket.Id;
    }
}
