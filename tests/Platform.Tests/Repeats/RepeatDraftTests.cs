using Actors.Api.Repeats;

namespace Actors.Platform.Tests.Repeats;

public sealed class RepeatDraftTests
{
    private static readonly TimeZoneInfo s_paris = TimeZones.Find("Europe/Paris");

    [Theory]
    [InlineData(RepeatKind.Daily, 6, "01-06 01-07 01-08")]
    [InlineData(RepeatKind.Weekly, 6, "01-06 01-13 01-20")]
    [InlineData(RepeatKind.EveryTwoWeeks, 6, "01-06 01-20 02-03")]
    [InlineData(RepeatKind.MonthlyOnDate, 6, "01-06 02-06 03-06")]
    [InlineData(RepeatKind.MonthlyOnDate, 30, "01-30 02-28 03-30")]
    [InlineData(RepeatKind.MonthlyOnDate, 31, "01-31 02-28 03-31")]
    [InlineData(RepeatKind.MonthlyOnWeekday, 12, "01-12 02-09 03-09")]
    [InlineData(RepeatKind.MonthlyOnLastWeekday, 13, "01-27 02-24 03-31")]
    public void ToRule_OfEachKind_GivesItsDatesAndCanBeCopied(RepeatKind kind, int day, string dates)
    {
        var rule = ToRule(new(new(2027, 1, day), new(14, 30), new(16, 0)) { Kind = kind });

        var copy = RepeatDraft.Copy(rule);

        Assert.Equal(dates, string.Join(' ', rule.Generate().GetTimes().Take(3).Select(time => $"{time.From:MM-dd}")));
        Assert.Equal(kind, copy.Kind);
        Assert.Equal(rule, ToRule(copy with { FirstDay = new(2027, 1, day) }));
    }

    [Fact]
    public void Copy_OfAMovedSeries_HasTheNewWeekdays()
    {
        var draft = new RepeatDraft(new(2027, 1, 6), new(18, 0), new(20, 0))
        {
            Kind = RepeatKind.Weekly,
            Weekdays = [DayOfWeek.Wednesday, DayOfWeek.Saturday],
        };

        var copy = RepeatDraft.Copy(ToRule(draft).AddDays(1));

        Assert.Equal([DayOfWeek.Sunday, DayOfWeek.Thursday], copy.GetWeekdays().Order());
    }

    [Fact]
    public void Slots_AfterMidnight_BelongToTheirEvening()
    {
        var night = ToRule(new(new(2027, 1, 6), new(23, 0), new(1, 0)) { SlotMinutes = 60 });

        Assert.Equal([6, 6], night.Generate().Dates.Select(date => night.GetDay(date.Original).Day));
    }

    private static RepeatRule ToRule(RepeatDraft draft) => (draft with { LastDay = new(2027, 3, 31) }).ToRule(s_paris)!;
}
