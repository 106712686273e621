namespace Actors.Notifications.Tests.Grains;

public sealed class QuietHoursTests
{
    [Theory]
    // Quiet hours that span midnight.
    [InlineData("22:00", "07:00", "2026-01-05T20:59:00Z", "2026-01-05T20:59:00Z")]
    [InlineData("22:00", "07:00", "2026-01-05T21:00:00Z", "2026-01-06T06:00:00Z")]
    [InlineData("22:00", "07:00", "2026-01-06T05:59:00Z", "2026-01-06T06:00:00Z")]
    [InlineData("22:00", "07:00", "2026-01-06T06:00:00Z", "2026-01-06T06:00:00Z")]
    // Quiet hours within one day.
    [InlineData("12:00", "14:00", "2026-01-05T12:30:00Z", "2026-01-05T13:00:00Z")]
    [InlineData("12:00", "14:00", "2026-01-05T13:00:00Z", "2026-01-05T13:00:00Z")]
    // An empty range.
    [InlineData("12:00", "12:00", "2026-01-05T11:00:00Z", "2026-01-05T11:00:00Z")]
    // The night when daylight saving time begins is an hour shorter and has no 2:30.
    [InlineData("22:00", "07:00", "2026-03-28T22:00:00Z", "2026-03-29T05:00:00Z")]
    [InlineData("22:00", "02:30", "2026-03-28T22:00:00Z", "2026-03-29T01:30:00Z")]
    // The night when daylight saving time ends is an hour longer.
    [InlineData("22:00", "07:00", "2026-10-24T21:00:00Z", "2026-10-25T06:00:00Z")]
    public void GetEnd_InParisTime_ReturnsWhenTheQuietHoursEnd(string from, string to, string time, string expected) =>
        Assert.Equal(
            ParseTime(expected),
            QuietHoursRules.GetEarliestDeliveryTime(
                new QuietHours(ParseMinuteOfDay(from), ParseMinuteOfDay(to), "Europe/Paris"),
                ParseTime(time)
            )
        );

    private static DateTimeOffset ParseTime(string text) => DateTimeOffset.Parse(text, CultureInfo.InvariantCulture);

    private static int ParseMinuteOfDay(string text) =>
        (int)TimeOnly.Parse(text, CultureInfo.InvariantCulture).ToTimeSpan().TotalMinutes;
}
