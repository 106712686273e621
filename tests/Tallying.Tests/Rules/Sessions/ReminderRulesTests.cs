namespace Actors.Tallying.Tests.Rules;

public sealed class ReminderRulesTests
{
    [Theory]
    [InlineData("2027-01-13T14:30+01:00", "2027-01-12T14:30+01:00", "2027-01-13T00:00+01:00")]
    [InlineData("2027-01-13T23:30+01:00", "2027-01-12T23:30+01:00", "2027-01-13T01:30+01:00")]
    [InlineData("2027-03-28T10:00+02:00", "2027-03-27T09:00+01:00", "2027-03-28T00:00+01:00")]
    public void ForSession_InParis_LastsUntilLocalMidnightOrForTwoHours(string start, string due, string expiry)
    {
        var session = new EventSession(Guid.NewGuid(), Parse(start), Parse(start).AddHours(1));

        var reminder = ReminderRules.ForSession(session, new("Europe/Paris"), site: "");

        Assert.Equal(new TimeWindow(Parse(due), Parse(expiry)), reminder.Window);
    }

    [Fact]
    public void ForEvent_WithoutADate_IsNull() => Assert.Null(ReminderRules.ForEvent(new("Europe/Paris"), site: ""));

    private static DateTimeOffset Parse(string time) => DateTimeOffset.Parse(time, CultureInfo.InvariantCulture);
}
