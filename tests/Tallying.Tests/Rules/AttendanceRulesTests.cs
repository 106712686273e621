namespace Actors.Tallying.Tests.Rules;

/// <summary>Times are days of March 2027 in Paris, and days end at 04:00.</summary>
public sealed class AttendanceRulesTests
{
    private static readonly TimeZoneInfo s_paris = TimeZones.Find("Europe/Paris");

    private static readonly Dictionary<string, EventSession> s_sessions = new(StringComparer.Ordinal)
    {
        ["week 1"] = CreateSession("01 18:00", "01 20:00"),
        ["week 2"] = CreateSession("08 18:00", "08 20:00"),
        ["slot 1"] = CreateSession("10 10:00", "10 10:30"),
        ["slot 2"] = CreateSession("10 10:30", "10 11:00"),
        ["called off"] = CreateSession("15 18:00", "15 20:00") with { IsCalledOff = true },
        ["camp"] = CreateSession("19 18:00", "21 16:00"),
        ["workshop"] = CreateSession("20 10:00", "20 11:00"),
        ["night"] = CreateSession("24 00:00", "24 03:00"),
        ["clock change"] = CreateSession("27 22:00", "28 08:00"),
    };

    /// <param name="then">The session that the ticket was valid for at the entry, or null.</param>
    [Theory]
    [InlineData("slot 1", "slot 2", "10 09:45", "10 slot 1")]
    [InlineData("slot 1", "slot 2", "10 10:20", "10 slot 1")]
    [InlineData("slot 1", "week 2", "10 10:40", "10 slot 1")]
    [InlineData("slot 1", null, "10 10:40", "10 slot 1")]
    [InlineData(null, "slot 2", "10 09:45", "10 slot 2")]
    [InlineData("slot 2", "slot 1", "10 10:20", "10 slot 1")] // The doors of the wrong slot were open already.
    [InlineData("week 2", "week 2", "01 18:00", "1")] // Its session was postponed after the entry.
    public void GetDate_AfterAMove_KeepsOnlyAVisitWithinItsSession(
        string? then,
        string? now,
        string time,
        string expected
    )
    {
        var date = CreateRules().GetDate(At(time), FindId(now), FindId(then));

        Assert.Equal(expected, Describe(date));

        static Guid? FindId(string? name) => name is null ? null : s_sessions[name].Id;
    }

    [Fact]
    public void ListEntryWindows_AtEveryMinute_AgreesWithTheRegisterAndTheCurrentSession()
    {
        var rules = CreateRules();
        var windows = s_sessions
            .Values.SelectMany(rules.ListEntryWindows, (session, window) => (session, window))
            .ToList();

        for (var time = At("08 00:00"); time < At("22 00:00"); time = time.AddMinutes(1))
        {
            var counted = rules.GetDate(time, ticketSessionId: null).Session;
            Assert.Equal(counted, windows.SingleOrDefault(pair => pair.window.Contains(time)).session);
            Assert.Equal(counted, SessionRules.FindCurrent(s_sessions.Values, time) ?? counted);
        }
    }

    [Theory]
    [InlineData("week 1", "01 17:55", "1 week 1")]
    [InlineData("week 1", "01 09:00", "1 week 1")] // On its day, before the doors open.
    [InlineData("week 1", "02 03:59", "1 week 1")]
    [InlineData("week 1", "02 04:00", "2")]
    [InlineData("week 2", "01 18:00", "1 week 1")] // Let in a week early, or moved to week 2 after coming.
    [InlineData("week 2", "03 18:00", "3")] // Its session was postponed after the entry.
    [InlineData("slot 1", "10 10:50", "10 slot 1")] // Late for their own slot.
    [InlineData("camp", "21 09:00", "19 camp")]
    [InlineData("camp", "20 10:00", "19 camp")]
    [InlineData("night", "23 23:30", "24 night")]
    [InlineData("clock change", "28 08:14", "27 clock change")]
    [InlineData("called off", "15 17:30", "15 called off")]
    [InlineData(null, "08 17:00", "8 week 2")]
    [InlineData(null, "08 15:00", "8 week 2")]
    [InlineData(null, "08 14:59", "8")]
    [InlineData(null, "08 20:14", "8 week 2")]
    [InlineData(null, "08 23:00", "8 week 2")]
    [InlineData(null, "08 23:01", "8")]
    [InlineData(null, "10 10:29", "10 slot 1")] // The next start is nearer, but this slot runs.
    [InlineData(null, "10 10:30", "10 slot 2")]
    [InlineData(null, "15 18:00", "15")]
    [InlineData(null, "20 10:30", "20 workshop")]
    [InlineData(null, "20 11:30", "19 camp")] // The workshop's start is nearer, but it is over.
    [InlineData(null, "12 01:00", "11")]
    public void GetDate_OfAnEntry_IsItsOwnSessionOrElseTheRunningOrNearestOrElseItsDay(
        string? ticket,
        string time,
        string expected
    ) =>
        Assert.Equal(
            expected,
            Describe(CreateRules().GetDate(At(time), ticket is null ? null : s_sessions[ticket].Id))
        );

    [Theory]
    [InlineData("week 1", 1, "1 week 1")]
    [InlineData("week 2", 3, "3")] // Its session was postponed after the tick.
    [InlineData(null, 1, "1")]
    public void GetDate_OfATick_StaysOnItsDay(string? session, int day, string expected)
    {
        var tick = new RegisterTick(Guid.NewGuid(), new(2027, 3, day), session is null ? null : s_sessions[session].Id);

        Assert.Equal(expected, Describe(CreateRules().GetDate(tick)));
    }

    [Fact]
    public void GetDate_AfterMidnightOfAnEvening_IsThatEvening()
    {
        var day = new DateOnly(2027, 3, 16);
        var details = new EventDetails("Europe/Paris", day, day, null, new(22, 0), new(6, 0));
        var rules = new AttendanceRules(EntryRules.CreateDefault("Europe/Paris") with { Event = details }, []);

        Assert.Equal(new(day), rules.GetDate(At("17 05:00"), ticketSessionId: null));
    }

    /// <param name="tickets">Each is a name, an address, a session or none, and whether it was used.</param>
    /// <param name="expected">The positions of each person's tickets.</param>
    [Theory]
    [InlineData("Ada,a@example.org,week 1 | Ada,a@example.org,week 2", "01")]
    [InlineData("Zoé Roy,a@example.org,week 1 | ZOE  ROY,A@Example.org,week 2", "01")]
    [InlineData("Ada,a@example.org,week 1 | Ada,a@example.org,", "01")]
    [InlineData("Ada,a@example.org,week 1 | Kim,a@example.org,week 2", "0 1")]
    [InlineData("Ada,a@example.org,week 1 | Ada,b@example.org,week 2", "0 1")]
    [InlineData("Ada,a@example.org,week 1 | Ada,a@example.org,week 1", "0 1")]
    [InlineData("Ada,a@example.org, | Ada,a@example.org,", "0 1")]
    [InlineData(",a@example.org,week 1 | ,a@example.org,week 2", "0 1")]
    [InlineData("Ada,,week 1 | Ada,,week 2", "0 1")]
    [InlineData("Ada,none,week 1 | Ada,none,week 2", "0 1")]
    [InlineData("Ada,a@example.org,week 1 | Ada,a@example.org,week 1,used | Ada,a@example.org,week 2,used", "0 12")]
    public void GroupByPerson_Tickets_MergesOnlyOneNameAndAddressAcrossSessions(string tickets, string expected)
    {
        var all = tickets.Split(" | ").Select(CreateTicket).ToList();

        var people = AttendanceRules
            .GroupByPerson(all)
            .Select(group => string.Concat(group.Select(ticket => all.IndexOf(ticket)).Order()));

        Assert.Equal(expected, string.Join(' ', people.Order(StringComparer.Ordinal)));
    }

    private static RegisterTicket CreateTicket(string text, int index)
    {
        var parts = text.Split(',');
        var ticket = new RegisterTicket
        {
            HolderId = new(index, 0, 0, new byte[8]),
            Identity = AttendanceRules.GetIdentity(parts[0], parts[1]),
            SessionId = s_sessions.GetValueOrDefault(parts[2])?.Id,
        };
        if (parts is [.., "used"])
        {
            ticket.AddEntry(new(DateOnly.MinValue));
        }

        return ticket;
    }

    private static AttendanceRules CreateRules()
    {
        var rules = EntryRules.CreateDefault("Europe/Paris");
        return new(rules with { Zones = [rules.Zones[0] with { DayEnds = new(4, 0) }] }, s_sessions.Values);
    }

    private static string Describe(AttendanceDate date) =>
        $"{date.Day.Day} {s_sessions.FirstOrDefault(pair => pair.Value == date.Session).Key}".Trim();

    private static EventSession CreateSession(string start, string end) => new(Guid.NewGuid(), At(start), At(end));

    private static DateTimeOffset At(string time)
    {
        var local = DateTime.ParseExact($"2027-03-{time}", "yyyy-MM-dd HH:mm", CultureInfo.InvariantCulture);
        return new(local, s_paris.GetUtcOffset(local));
    }
}
