using Actors.Api.Repeats;

namespace Actors.Platform.Tests.Repeats;

public sealed class RepeatRuleTests
{
    private static readonly TimeZoneInfo s_paris = TimeZones.Find("Europe/Paris");

    /// <summary>14:00 in Paris, on the Wednesday before the clocks go forward.</summary>
    private static readonly RepeatRule s_first = new(
        new(2027, 3, 24, 14, 0, 0),
        new(2027, 3, 24, 15, 10, 0),
        s_paris.Id
    );

    [Theory]
    [InlineData(null, "03-24 13:00")]
    [InlineData("FREQ=WEEKLY;COUNT=2", "03-24 13:00, 03-31 12:00")]
    [InlineData("RRULE:FREQ=WEEKLY;BYDAY=MO,FR;UNTIL=20270329", "03-26 13:00, 03-29 12:00")]
    [InlineData("FREQ=WEEKLY;UNTIL=20270331T120000Z", "03-24 13:00, 03-31 12:00")]
    [InlineData("FREQ=MONTHLY;BYDAY=-1WE;COUNT=2", "03-31 12:00, 04-28 12:00")]
    [InlineData("FREQ=WEEKLY;BYDAY=SU;BYHOUR=2;COUNT=1", "03-28 01:00")]
    [InlineData(
        "FREQ=YEARLY;COUNT=1;BYMONTH=4,4,4,4,4,4,4,4,4,4,4,4,4,4,4,4,4,4,4,4;BYDAY=MO,MO,MO,MO,MO,MO,MO,MO,MO,MO,MO,MO;"
            + "BYWEEKNO=14,14,14,14,14,14,14,14,14,14,14,14",
        "04-05 12:00"
    )]
    [InlineData("FREQ=MINUTELY;INTERVAL=30;COUNT=2", "03-24 13:00, 03-24 13:30")]
    public void Generate_AcrossAClockChange_KeepsTheLocalTime(string? rule, string utcStarts) =>
        Assert.Equal(utcStarts, FormatStarts(s_first with { Repeat = rule }));

    [Fact]
    public void Generate_SlotsWithADayLeftOut_GivesWholeSlotsOnTheOtherDays()
    {
        var rule = s_first with { Repeat = "FREQ=DAILY;COUNT=3", SlotMinutes = 30, Except = [new(2027, 3, 25)] };

        Assert.Equal("03-24 13:00, 03-24 13:30, 03-26 13:00, 03-26 13:30", FormatStarts(rule));
    }

    [Theory]
    [InlineData("often")]
    [InlineData("FREQ=DAILY")]
    [InlineData("FREQ=DAILY;INTERVAL=0;COUNT=2")]
    [InlineData("FREQ=DAILY;UNTIL=20200101")]
    [InlineData("FREQ=SECONDLY;COUNT=2")]
    [InlineData(
        "FREQ=YEARLY;COUNT=2;BYMONTH=1,2,3,4,5,6,7,8;BYWEEKNO=1,2,3,4,5,6,7,8;BYHOUR=1,2,3,4,5,6;BYDAY=MO,TU,WE,TH,FR,SA"
    )]
    [InlineData("FREQ=HOURLY;COUNT=2000000000")]
    [InlineData("FREQ=YEARLY;COUNT=7")]
    [InlineData("FREQ=DAILY;BYMONTH=2;BYMONTHDAY=30;COUNT=1")]
    public void Generate_HostileRule_ReportsAProblem(string rule) =>
        Assert.NotNull((s_first with { Repeat = rule }).Generate().Problem);

    [Theory]
    [InlineData("2027-01-30", "FREQ=MONTHLY;COUNT=3", "01-30 02-28 03-30")]
    [InlineData("2027-01-30", "FREQ=MONTHLY;COUNT=3;RSCALE=GREGORIAN;SKIP=OMIT", "01-30 03-30 04-30")]
    [InlineData("2027-02-01", "FREQ=MONTHLY;BYMONTHDAY=15,29,30;COUNT=5", "02-15 02-28 03-15 03-29 03-30")]
    [InlineData("2028-02-29", "FREQ=YEARLY;COUNT=2", "02-29 02-28")]
    [InlineData("2027-01-30", "FREQ=YEARLY;COUNT=2", "01-30 01-30")]
    public void Generate_OnADateThatAMonthLacks_TakesItsLastDay(string first, string repeat, string days)
    {
        var noon = DateTime.Parse(first, CultureInfo.InvariantCulture).AddHours(12);

        var times = new RepeatRule(noon, noon.AddHours(1), s_paris.Id, repeat).Generate().GetTimes();

        Assert.Equal(days, string.Join(' ', times.Select(time => $"{time.From:MM-dd}")));
    }

    [Theory]
    [InlineData("FREQ=DAILY")]
    [InlineData("FREQ=DAILY;INTERVAL=3;BYHOUR=2,14")]
    [InlineData("FREQ=HOURLY;INTERVAL=31")]
    [InlineData("FREQ=WEEKLY;INTERVAL=2;BYDAY=MO,SU")]
    [InlineData("FREQ=WEEKLY;INTERVAL=3;BYDAY=TU,SA;WKST=SU")]
    [InlineData("FREQ=MONTHLY;INTERVAL=2;BYMONTHDAY=30")]
    [InlineData("FREQ=MONTHLY;BYDAY=1FR")]
    [InlineData("FREQ=MONTHLY;BYDAY=MO,TU,WE,TH,FR;BYSETPOS=-1")]
    public void GenerateAfter_AnyDate_GivesTheRestOfTheLongerSeries(string pattern)
    {
        var typed = s_first with { Repeat = $"{pattern};COUNT=1", SlotMinutes = 30, Except = [new(2027, 5, 7)] };
        foreach (var days in (int[])[0, 1, -10])
        {
            var longer = (typed with { Repeat = $"{pattern};UNTIL=20280430" }).AddDays(days).Generate().Dates;
            var lastDay = new DateOnly(2028, 4, 30).AddDays(days);
            Assert.NotEmpty(longer);

            foreach (var last in longer.Select(date => date.Original).Distinct().Take(12))
            {
                var extension = typed.AddDays(days).GenerateAfter(last, lastDay, DateTimeOffset.UnixEpoch);
                Assert.Equal(longer.Where(date => date.Original > last), extension.Dates);
            }
        }
    }

    [Fact]
    public void GenerateAfter_YearsLater_BeginsNowAndKeepsTheWeeks()
    {
        var rule = s_first with { Repeat = "FREQ=WEEKLY;INTERVAL=2;COUNT=1" };
        var day = rule.Start.AddDays(14 * 200);

        var dates = rule.GenerateAfter(
            rule.Start,
            DateOnly.FromDateTime(day),
            s_paris.ToInstant(day.AddDays(-14))
        ).Dates;

        Assert.Equal(day, Assert.Single(dates).Original);
    }

    private static string FormatStarts(RepeatRule rule) =>
        string.Join(
            ", ",
            rule.Generate().GetTimes().Select(time => time.From.ToString("MM-dd HH:mm", CultureInfo.InvariantCulture))
        );
}
