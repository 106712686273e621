namespace Actors.Tallying.Tests.Stores;

public abstract partial class AttendanceConformance<THarness>
{
    private RegisterReader Registers => Storage.GetService<RegisterReader>();

    private RegisterTickStore Ticks => Storage.GetService<RegisterTickStore>();

    [Fact]
    public async Task Register_OfACourse_HasOneRowForEachPersonInAnyPeriod()
    {
        var weeks = await AddCourseAsync();
        var ada = new List<Guid>();
        foreach (var week in weeks)
        {
            ada.Add(await AddStudentAsync("Ada", week));
            await AddStudentAsync(name: null, week);
        }

        var bob = await AddStudentAsync("Bob", session: null);
        await Scans.EnterAsync(ada[0], weeks[0].Start);
        await Scans.EnterAsync(ada[2], weeks[2].Start);
        await Scans.EnterAsync(bob, weeks[1].Start);
        await Ticks.AddAsync("expo", new(ada[1], GetDay(weeks[1]), weeks[1].Id), Scans.Time, Cancellation);

        var all = await ReadRegisterAsync(Register.AllDays);
        var second = await ReadRegisterAsync(new(GetDay(weeks[1]), GetDay(weeks[1])));
        var person = await Registers.FindPersonAsync("expo", Scans.Rules, ada[0], Cancellation);

        Assert.Equal(["Ada CTC", "Bob -C-", "Buyer -..", "Buyer .-.", "Buyer ..-"], Describe(all));
        Assert.Equal(["Ada T", "Bob C", "Buyer -"], Describe(second));
        Assert.Equal(3, all.People.Count(row => row.IsUnidentified));
        Assert.Equal(all.Dates, AttendanceDate.Sort(person!.Dates));
        Assert.Null(await Registers.FindPersonAsync("gala", Scans.Rules, ada[0], Cancellation));
    }

    [Theory]
    [InlineData(false, new[] { "Bob CTC" })]
    [InlineData(true, new[] { "Ada CT.", "Bob --C" })]
    public async Task Register_AfterANewCertificate_KeepsEntriesAndTicksWithTheirHolder(bool isTransfer, string[] rows)
    {
        var weeks = await AddCourseAsync();
        var first = await AddStudentAsync("Ada", session: null);
        await Scans.EnterAsync(first, weeks[0].Start);
        await Ticks.AddAsync("expo", new(first, GetDay(weeks[1]), weeks[1].Id), Scans.Time, Cancellation);
        var next = await AddStudentAsync("Bob", session: null);
        await Scans.MoveAsync(first, next);
        await Storage.ContinueTicketAsync(first, next, isTransfer);
        var certificates = Storage.GetService<CertificateStore>();
        var former = (await certificates.FindAsync(first)).Content!;
        await certificates.SaveAsync(former with { Revoked = true, Revision = former.Revision + 1 }, "ABCD1234");
        await Scans.EnterAsync(next, weeks[2].Start);

        var person = await Registers.FindPersonAsync("expo", Scans.Rules, next, Cancellation);

        Assert.Equal(rows, Describe(await ReadRegisterAsync(Register.AllDays)));
        Assert.Equal(isTransfer ? 1 : 3, person!.Dates.Count());
    }

    [Fact]
    public async Task Tick_AddedTwiceAndRemoved_CountsAsUseOnlyMeanwhile()
    {
        var ticket = await AddStudentAsync("Ada", session: null);
        var tick = new RegisterTick(ticket, Friday, SessionId: null);
        var usage = Storage.GetService<TicketUsageStore>();

        await Ticks.AddAsync("expo", tick, Scans.Time, Cancellation);
        await Ticks.AddAsync("expo", tick, Scans.Time, Cancellation);
        Assert.Equal(tick, Assert.Single(await Ticks.ListAsync([ticket], Cancellation)));
        Assert.Equal(1, (await usage.ReadAsync("expo", [ticket], Cancellation))[ticket].Passages);

        await Ticks.RemoveAsync("expo", [tick], Cancellation);
        Assert.Equal(0, (await usage.ReadAsync("expo", [ticket], Cancellation))[ticket].Passages);
    }

    [Fact, Slow]
    public async Task Register_OfMoreTicketsAndEntriesThanOneRead_MissesNone()
    {
        var weeks = await AddCourseAsync();
        const int Count = RegisterStore.RowsPerRead + 2;
        await AddStudentAsync("Ada", weeks[0]);
        var tickets = await SaveCertificatesAsync(Count);
        var rows = tickets.Select((id, index) => new { id, time = ColumnTypes.ToTicks(weeks[0].Start) + (index / 3) });
        var tables = Storage.GetService<Tables>();
        await tables.WriteAsync(
            $"""
            INSERT INTO tally_entry (event_id, campaign, certificate, zone, time, valid_from, valid_until, revoked)
            SELECT item.id, 'expo', item.id, 'main', item.time, 0, 0, FALSE
            FROM {tables.JsonRowsSql("@rows", "id uuid, time bigint")}
            """,
            new { rows = ColumnTypes.ToJson(rows) },
            Cancellation
        );

        var register = await Registers.ReadAsync("expo", Scans.Rules, Register.AllDays, Cancellation);

        Assert.Equal(Count, register.People.SelectMany(person => person.Marks).Sum(mark => mark.Entries));
        Assert.Equal([Count + 1, Count, Count], register.Dates.Select(register.CountExpected));
    }

    private static DateOnly GetDay(EventSession session) => DateOnly.FromDateTime(session.Start.UtcDateTime);

    /// <summary>Returns each row as its name and a letter for each date, in the order of the statuses.</summary>
    private static IEnumerable<string> Describe(Register register) =>
        register
            .People.Select(person =>
                $"{person.Main.Name} "
                + string.Concat(register.Dates.Select(date => ".-CT?"[(int)register.GetStatus(person, date)]))
            )
            .Order(StringComparer.Ordinal);

    private async Task<Register> ReadRegisterAsync(DayRange period)
    {
        await UpdateIndexAsync(Index);
        return await Registers.ReadAsync("expo", Scans.Rules, period, Cancellation);
    }

    private async Task<List<EventSession>> AddCourseAsync()
    {
        Scans.Rules = Scans.Rules with { Event = Scans.Rules.Event with { HasSessions = true } };
        var weeks = new List<EventSession>();
        while (weeks.Count < 3)
        {
            weeks.Add(await AddSessionAsync(Scans.Time.AddDays(7 * weeks.Count)));
        }

        return weeks;
    }

    private async Task<Guid> AddStudentAsync(string? name, EventSession? session)
    {
        var ticket = new CertificateInfo(
            Guid.NewGuid(),
            "expo",
            name is null ? [] : [new("name", name)],
            [],
            null,
            null,
            1,
            Revoked: false,
            "AC1:"
        )
        {
            SessionId = session?.Id,
            Booking = new(Guid.NewGuid(), "", "Buyer", "buyer@example.org"),
        };
        await Storage.GetService<CertificateStore>().SaveAsync(SessionTickets.ApplyTo(ticket, session), "ABCD1234");
        return ticket.Id;
    }
}
