using Actors.Api.StaffConsole.Components;

namespace Actors.Platform.Tests.Repeats;

public sealed class RepeatRhythmTests
{
    [Theory]
    [InlineData("FREQ=WEEKLY;BYDAY=SU,TU,TH", 0, "Every week (Tue, Thu, Sun)")]
    [InlineData("FREQ=WEEKLY;BYDAY=TU,TH", 1, "Every week (Wed, Fri)")]
    [InlineData("FREQ=WEEKLY;INTERVAL=2", 1, "Every two weeks (Wed)")]
    [InlineData("FREQ=DAILY", 0, "Every day")]
    [InlineData("FREQ=MONTHLY", 0, "Every month, on the same date")]
    [InlineData("FREQ=MONTHLY;BYDAY=1TU", 0, "Every month, on the same weekday (Tue)")]
    [InlineData("FREQ=WEEKLY;INTERVAL=3", 0, null)]
    public void Describe_ForASeriesThatBeganOnATuesday_NamesItsRhythm(string pattern, int movedDays, string? expected)
    {
        var rule = new RepeatRule(new(2027, 1, 5, 18, 0, 0), new(2027, 1, 5, 19, 0, 0), "UTC", $"{pattern};COUNT=9");

        Assert.Equal(expected, RepeatRhythm.Describe(rule.AddDays(movedDays), Language.English));
    }
}
