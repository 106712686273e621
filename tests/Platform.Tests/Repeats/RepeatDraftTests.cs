using Actors.Api.Repeats;

namespace Actors.Platform.Tests.Repeats;

public sealed class RepeatDraftTests
{
    private static readonly TimeZoneInfo s_paris = TimeZones.Find("Europe/Paris");

    [Theory]
    [InlineData(RepeatKind.Daily, 6, "01-06 01-07 01-08", "04-01")]
    [InlineData(RepeatKind.Weekly, 6, "01-06 01-13 01-20", "04-07")]
    [InlineData(RepeatKind.EveryTwoWeeks, 6, "01-06 01-20 02-03", "04-14")]
    [InlineData(RepeatKind.MonthlyOnDate, 6, "01-06 02-06 03-06", "04-06")]
    [InlineData(RepeatKind.MonthlyOnDate, 31, "01-31 02-28 03-31", "04-30")]
    [InlineData(RepeatKind.MonthlyOnWeekday, 12, "01-12 02-09 03-09", "04-13")]
    [InlineData(RepeatKind.MonthlyOnLastWeekday, 27, "01-27 02-24 03-31", "04-28")]
    public void Pattern_UntilTheEndOfMarch_GivesItsDatesAndContinues(
        RepeatKind kind,
        int day,
        string dates,
        string next
    )
    {
        var times = Generate(new(new(2027, 1, day), new(14, 30), new(16, 0)) { Kind = kind });

        var continued = RepeatDraft.Continue(times, s_paris, today: new(2027, 3, 1));

        Assert.Equal(dates, string.Join(' ', times.Take(3).Select(time => $"{time.From:MM-dd}")));
        Assert.Equal($"{next} 14:30", $"{continued.FirstDay:MM-dd} {continued.Start:HH:mm}");
    }

    [Fact]
    public void Continue_TheEvesOfFirstFridays_ProposesNoDates()
    {
        DateOnly[] eves = [new(2027, 8, 5), new(2027, 9, 2), new(2027, 9, 30), new(2027, 11, 4)];
        var times = eves.SelectMany(day => Generate(new(day, new(18, 0), new(20, 0))));

        var next = RepeatDraft.Continue([.. times], s_paris, today: eves[0]);

        Assert.Equal(RepeatKind.Once, next.Kind);
        Assert.Null(next.FirstDay);
    }

    [Fact]
    public void Continue_SlotsAndAnExtraEvening_KeepsTheUsualHoursAndStartsInTheFuture()
    {
        var usual = new RepeatDraft(new(2027, 3, 1), new(10, 0), new(18, 0))
        {
            Kind = RepeatKind.Weekly,
            Weekdays = [DayOfWeek.Tuesday, DayOfWeek.Saturday],
            SlotMinutes = 30,
        };
        var evening = Generate(new(new(2027, 4, 1), new(20, 0), new(22, 0)));

        var next = RepeatDraft.Continue([.. Generate(usual), .. evening], s_paris, today: new(2027, 5, 2));

        Assert.Equal(usual.Weekdays.Order(), next.GetWeekdays().Order());
        Assert.Equal(usual with { FirstDay = new(2027, 5, 4), Weekdays = next.Weekdays }, next);
    }

    [Fact]
    public void Slots_AfterMidnight_BelongToTheirEvening()
    {
        var night = new RepeatDraft(new(2027, 1, 6), new(23, 0), new(1, 0)) { SlotMinutes = 60 };

        Assert.Equal([6, 6], Generate(night).Select(time => night.GetOpeningDay(time, s_paris).Day));
    }

    private static ImmutableArray<TimeWindow> Generate(RepeatDraft draft) =>
        (draft with { LastDay = new(2027, 3, 31) }).ToRule(s_paris)!.Generate(s_paris).Times;
}
