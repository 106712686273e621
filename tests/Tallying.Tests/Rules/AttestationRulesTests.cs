namespace Actors.Tallying.Tests.Rules;

public sealed class AttestationRulesTests
{
    private static readonly DateOnly s_first = new(2027, 3, 16);

    [Fact]
    public void GetDates_SeveralDays_WaitsForTheEndAndListsOnlyThoseAttended()
    {
        var rules = CreateRules(new("UTC", s_first, s_first.AddDays(3), null, new(9, 0), new(18, 0)));
        DateTimeOffset[] entries = [At(19, 9), At(16, 9), At(16, 14), At(17, 9)];

        Assert.Empty(GetDates(rules, entries, At(19, 17)));
        var attestation = new Attestation("Ada", GetDates(rules, entries, At(19, 18)), s_first);
        Assert.Equal(["16–17 March 2027", "19 March 2027"], attestation.FormatDays(Language.English));
    }

    [Fact]
    public void GetDates_EntryAfterMidnight_BelongsToTheEvening()
    {
        var rules = CreateRules(new("UTC", s_first, s_first, null, new(22, 0), new(6, 0)));

        Assert.Equal(s_first, Assert.Single(GetDates(rules, [At(16, 23), At(17, 5)], At(18, 0))).Day);
    }

    [Fact]
    public void GetDates_WithoutDates_LeavesOutToday() =>
        Assert.Equal(s_first, Assert.Single(GetDates(CreateRules(new("UTC")), [At(16, 9), At(17, 9)], At(17, 20))).Day);

    [Fact]
    public void FormatHours_StatesThemOnlyIfTheEventHasAny()
    {
        var rules = CreateRules(new("UTC", s_first, s_first.AddDays(1), null, new(14, 0), new(18, 0)));

        Assert.Equal("Time of the event: 14:00–18:00", Attestation.FormatHours(rules, Language.English));
        Assert.Empty(Attestation.FormatHours(CreateRules(new("UTC", s_first)), Language.English));
    }

    [Fact]
    public void GetDates_InACourse_LeavesOutTheRunningSessionAndCountsTheOthers()
    {
        var rules = CreateRules(new("UTC", s_first, s_first.AddDays(9), HasSessions: true));
        AttendanceDate[] lessons = [CreateLesson(16, 9), CreateLesson(16, 14), CreateLesson(23, 9)];

        var dates = AttestationRules.GetDates(rules, lessons, At(23, 9), lessons[0].Session);

        var attestation = new Attestation("Ada", dates, s_first);
        Assert.Equal(["16 March 2027"], attestation.FormatDays(Language.English));
        Assert.Equal("Dates attended: 2", attestation.DescribeTimes(rules, Language.English));

        static AttendanceDate CreateLesson(int day, int hour) =>
            new(new(2027, 3, day), new(Guid.NewGuid(), At(day, hour), At(day, hour + 1)));
    }

    private static ImmutableArray<AttendanceDate> GetDates(
        EntryRules rules,
        DateTimeOffset[] entries,
        DateTimeOffset now
    )
    {
        var dates = entries.Select(entry => new AttendanceRules(rules, []).GetDate(entry, ticketSessionId: null));
        return AttestationRules.GetDates(rules, dates.Distinct(), now);
    }

    private static DateTimeOffset At(int day, int hour) => new(2027, 3, day, hour, 0, 0, TimeSpan.Zero);

    private static EntryRules CreateRules(EventDetails details) =>
        EntryRules.CreateDefault("UTC") with
        {
            Event = details,
        };
}
