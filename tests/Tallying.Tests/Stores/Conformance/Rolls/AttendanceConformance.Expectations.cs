namespace Actors.Tallying.Tests.Stores;

/// <summary>Asks the session's list, its day's list, the report and the register who is expected.</summary>
public abstract partial class AttendanceConformance<THarness>
{
    [Fact]
    public async Task Expected_ChoirWithALateSinger_IsTheSameInEveryView()
    {
        var weeks = await AddSessionsAsync(AtParis(Friday, 19), hours: 2, everyDays: 7, count: 7);
        await AddMemberAsync(SessionScope.Every, weeks[0].Start.AddDays(-7));
        await AddMemberAsync(SessionScope.NotChosen, weeks[0].Start.AddDays(-7));
        await AddMemberAsync(SessionScope.Any, weeks[0].Start.AddDays(-7));
        var late = await AddMemberAsync(SessionScope.Every, weeks[3].Start.AddMinutes(10));
        await Scans.EnterAsync(late.Id, weeks[4].Start.AddMinutes(-90));
        await WithdrawAsync(late, weeks[6].Start.AddMinutes(5));
        var now = weeks[^1].End.AddDays(2);

        var figures = await AskEveryViewAsync(weeks, now);

        Assert.Equal([(2, 0), (2, 0), (2, 0), (3, 0), (3, 1), (3, 0), (2, 0)], figures);
        var otherDay = await Store.GetAttendanceAsync("expo", new(Scans.Rules, now, Day: Saturday), Cancellation);
        Assert.Equal((0, 0), (otherDay.People, otherDay.NoShows));
    }

    [Fact]
    public async Task Expected_ShelterOnItsSecondNight_CountsLastNightForLastNight()
    {
        var nights = await AddSessionsAsync(AtParis(Friday, 19), hours: 13, everyDays: 1, count: 2);
        var regular = await AddMemberAsync(SessionScope.Every, nights[0].Start.AddDays(-1));
        var nightOwl = await AddMemberAsync(SessionScope.Every, nights[0].Start.AddDays(-1));
        await Scans.EnterAsync(regular.Id, nights[0].Start);
        await Scans.EnterAsync(await AddTicketAsync(nights[0]), nights[0].Start.AddHours(1));
        await Scans.EnterAsync(nightOwl.Id, nights[0].Start.AddHours(10));
        await Scans.ExitAsync(regular.Id, nights[0].End);
        await Scans.EnterAsync(regular.Id, nights[1].Start.AddMinutes(5));

        var figures = await AskEveryViewAsync(nights, now: nights[1].Start.AddMinutes(10));

        Assert.Equal([(3, 3), (2, 1)], figures);
    }

    [Fact]
    public async Task Expected_TicketForAnySession_CountsOnlyWhereItEntered()
    {
        var slots = await AddSessionsAsync(AtParis(Friday, 10), hours: 1, everyDays: 1, count: 2);
        await AddMemberAsync(SessionScope.Any, slots[0].Start.AddDays(-1));
        var visitor = await AddMemberAsync(SessionScope.Any, slots[0].Start.AddDays(-1));
        await Scans.EnterAsync(visitor.Id, slots[1].Start);
        var now = slots[1].End.AddDays(1);

        Assert.Equal([(0, 0), (1, 1)], await AskEveryViewAsync(slots, now));
        Assert.Equal(0, (await Store.GetAttendanceAsync("expo", new(Scans.Rules, now), Cancellation)).NoShows);
    }

    [Fact]
    public async Task Register_EntryFarFromEverySession_CountsForNone()
    {
        var weeks = await AddSessionsAsync(AtParis(Friday, 19), hours: 2, everyDays: 7, count: 2);
        var singer = await AddMemberAsync(SessionScope.Every, weeks[0].Start.AddDays(-1));
        foreach (var entry in (DateTimeOffset[])[weeks[0].Start, weeks[1].Start.AddHours(-4), weeks[1].Start])
        {
            await Scans.EnterAsync(singer.Id, entry);
        }

        Assert.True(await Index.TryCatchUpAsync("expo", Cancellation));
        var register = await Storage
            .GetService<RegisterReader>()
            .ReadAsync("expo", Scans.Rules, Register.AllDays, Cancellation);

        Assert.Equal(
            weeks,
            Assert.Single(register.People).GetCountedDates(Scans.Rules.Event).Select(date => date.Session)
        );
    }

    /// <summary>Returns how many were expected at and came to each session, if all views agree.</summary>
    private async Task<List<(long Expected, long Came)>> AskEveryViewAsync(
        List<EventSession> sessions,
        DateTimeOffset now
    )
    {
        Assert.True(await Index.TryCatchUpAsync("expo", Cancellation));
        var all = new AttendeeFilter(Scans.Rules, now);
        var register = await Storage
            .GetService<RegisterReader>()
            .ReadAsync("expo", Scans.Rules, Register.AllDays, Cancellation);
        var figures = new List<(long, long)>();
        foreach (var session in sessions)
        {
            var date = register.Rules.FindSession(session.Id)!;
            var ofSession = await Store.GetAttendanceAsync("expo", all with { SessionId = session.Id }, Cancellation);
            var ofDay = await Store.GetAttendanceAsync("expo", all with { Day = date.Day }, Cancellation);
            var reported = await Store.GetBreakdownAsync("expo", all with { Day = date.Day }, Cancellation);
            (long, long) registered = (register.CountExpected(date), register.CountArrived(date));
            Assert.Equal(registered, (ofSession.People, ofSession.Came));
            Assert.Equal(registered, (ofDay.People, ofDay.Came));
            Assert.Equal(registered, (reported.Sum(count => count.Expected), reported.Sum(count => count.Came)));
            Assert.Equal(session.End <= now ? ofSession.NotArrived : 0, ofSession.NoShows);
            figures.Add(registered);
        }

        return figures;
    }

    private async Task<List<EventSession>> AddSessionsAsync(DateTimeOffset first, int hours, int everyDays, int count)
    {
        var sessions = Enumerable
            .Range(0, count)
            .Select(index => first.AddDays(index * everyDays))
            .Select(start => new EventSession(Guid.NewGuid(), start, start.AddHours(hours)))
            .ToList();
        var details = Scans.Rules.Event with
        {
            HasSessions = true,
            StartDate = Friday,
            EndDate = Friday.AddDays(count * everyDays),
        };
        Scans.Rules = Scans.Rules with { Event = details };
        await Storage.GetService<EventSessionStore>().AddAsync("expo", sessions, Cancellation);
        return sessions;
    }

    private async Task<CertificateInfo> AddMemberAsync(SessionScope scope, DateTimeOffset issuedAt)
    {
        var member = CertificateEdits.CreateBlank(Guid.NewGuid(), "expo") with
        {
            Version = issuedAt.ToUnixTimeSeconds(),
            QrText = "AC1:",
            Scope = scope,
        };
        await Storage.GetService<CertificateStore>().SaveAsync(member, "ABCD1234");
        return member;
    }

    private async Task WithdrawAsync(CertificateInfo member, DateTimeOffset at)
    {
        var revoked = CertificateEdits.CreateRevision(member, CertificateEdits.Revoke(member), at);
        await Storage.GetService<CertificateStore>().SaveAsync(revoked, "ABCD1234");
    }
}
