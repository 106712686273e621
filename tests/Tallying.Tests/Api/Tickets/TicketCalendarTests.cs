using static Actors.Tallying.Tests.Rules.Schedules;

namespace Actors.Tallying.Tests.Api;

public sealed class TicketCalendarTests
{
    [Theory]
    [InlineData(7, null, null, "Yoga 1 168")]
    [InlineData(8, null, null, "Yoga (first day) 1 24, Yoga (last day) 8 24")]
    [InlineData(31, "12:00", "14:00", "Yoga (first day) 1 2, Yoga (last day) 31 2")]
    [InlineData(20, "18:00", "16:00", "Yoga (first day) 1 24, Yoga (last day) 20 24")]
    public void Split_MoreThanAWeek_KeepsTheFirstAndLastDay(int last, string? start, string? end, string expected)
    {
        var hours = new EventHours(CreateRules(Days(1, last, start, end)));

        var entries =
            from entry in TicketCalendar.Split(hours.GetPeriod()!, "Yoga", hours, Language.English)
            let window = hours.GetWindow(entry.Period)
            select $"{entry.Title} {entry.Period.FirstDay.Day} {(window.Until - window.From).TotalHours}";

        Assert.Equal(expected, string.Join(", ", entries));
    }
}
