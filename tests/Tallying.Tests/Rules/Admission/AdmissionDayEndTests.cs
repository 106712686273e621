namespace Actors.Tallying.Tests.Rules;

public sealed class AdmissionDayEndTests
{
    private static readonly TimeOnly[] s_dayEnds =
    [
        new(0, 0),
        new(0, 30),
        new(2, 15),
        new(2, 30),
        new(3, 0),
        new(23, 30),
    ];

    [Theory]
    [InlineData("Europe/Paris", 3, 29)]
    [InlineData("Europe/Paris", 10, 25)]
    [InlineData("America/Santiago", 9, 6)]
    [InlineData("America/Santiago", 4, 5)]
    [InlineData("America/Nuuk", 3, 29)]
    [InlineData("America/Havana", 11, 1)]
    [InlineData("Australia/Lord_Howe", 10, 4)]
    [InlineData("Pacific/Chatham", 4, 5)]
    public void GetNext_WhenTheClocksChange_EndsEachDayOnce(string timeZoneId, int month, int day)
    {
        var timeZone = TimeZones.Find(timeZoneId);
        var start = new DateTimeOffset(2026, month, day, 0, 0, 0, TimeSpan.Zero).AddDays(-1);
        foreach (var dayEnds in s_dayEnds)
        {
            var end = DayEnds.GetNext(start, timeZone, dayEnds);
            for (var time = start; time < start.AddDays(2); time = time.AddMinutes(15))
            {
                var next = DayEnds.GetNext(time, timeZone, dayEnds);
                if (time < end)
                {
                    Assert.Equal(end, next);
                }
                else
                {
                    Assert.InRange(next - end, TimeSpan.FromHours(23), TimeSpan.FromHours(25));
                }

                end = next;
            }
        }
    }

    [Fact]
    public void GetNext_ScanBackdatedToTheYearOne_ReturnsALaterTime()
    {
        var end = DayEnds.GetNext(DateTimeOffset.MinValue, TimeZones.Find("America/Santiago"), TimeOnly.MinValue);

        Assert.True(end > DateTimeOffset.MinValue);
    }
}
