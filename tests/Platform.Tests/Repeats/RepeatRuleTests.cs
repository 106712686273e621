using Actors.Api.Repeats;

namespace Actors.Platform.Tests.Repeats;

public sealed class RepeatRuleTests
{
    private static readonly TimeZoneInfo s_paris = TimeZones.Find("Europe/Paris");

    /// <summary>14:00 in Paris, on the Wednesday before the clocks go forward.</summary>
    private static readonly DateTimeOffset s_start = new(2027, 3, 24, 13, 0, 0, TimeSpan.Zero);
    private static readonly TimeWindow s_first = new(s_start, s_start.AddMinutes(70));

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
        Assert.Equal(utcStarts, FormatStarts(new(s_first, rule)));

    [Fact]
    public void Generate_SlotsWithADayLeftOut_GivesWholeSlotsOnTheOtherDays()
    {
        var rule = new RepeatRule(s_first, "FREQ=DAILY;COUNT=3") { SlotMinutes = 30, Except = [new(2027, 3, 25)] };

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
        Assert.NotNull(new RepeatRule(s_first, rule).Generate(s_paris).Problem);

    private static string FormatStarts(RepeatRule rule) =>
        string.Join(
            ", ",
            rule.Generate(s_paris).Times.Select(time => time.From.ToString("MM-dd HH:mm", CultureInfo.InvariantCulture))
        );
}
