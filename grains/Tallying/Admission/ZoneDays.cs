namespace Actors.Tallying.Admission;

/// <summary>Converts between times and the days of an event, which end at <see cref="Zone.DayEnds"/>.</summary>
/// <remarks>
/// A day has the date on which most of it falls. If days end at 04:00, Saturday includes the early hours of Sunday. If
/// they end at 23:00, Saturday starts on Friday at 23:00.
/// </remarks>
public static class ZoneDays
{
    private static readonly TimeOnly s_noon = new(12, 0);

    public static TimeWindow GetPeriod(EntryRules rules, Zone zone, DateOnly day) =>
        GetPeriod(rules.Event, zone.DayEnds, day);

    public static TimeWindow GetPeriod(EventDetails details, TimeOnly dayEnds, DateOnly day)
    {
        var timeZone = TimeZones.Find(details.TimeZone);
        var startDate = dayEnds <= s_noon ? day : day.AddDays(-1);
        return new TimeWindow(
            DayEnds.ToInstant(startDate, dayEnds, timeZone),
            DayEnds.ToInstant(startDate.AddDays(1), dayEnds, timeZone)
        );
    }

    /// <summary>Returns the day whose period contains a time.</summary>
    public static DateOnly GetDay(EntryRules rules, Zone zone, DateTimeOffset time)
    {
        // The UTC offset and the end of the day can each move the result by less than one day.
        var day = DateOnly.FromDateTime(time.UtcDateTime).AddDays(-2);
        while (GetPeriod(rules, zone, day).Until <= time)
        {
            day = day.AddDays(1);
        }

        return day;
    }

    /// <summary>Returns the day that live figures cover: today during an event of several days, else null.</summary>
    public static DateOnly? FindLiveDay(EntryRules rules, DateTimeOffset now)
    {
        var details = rules.Event;
        var today = GetDay(rules, rules.Zones[0], now);
        var hasSeveralDays = details.StartDate < details.EndDate;
        return hasSeveralDays && details.StartDate <= today && today <= details.EndDate ? today : null;
    }

    /// <summary>Returns the days from the event's first date to its last, or none if it has no dates.</summary>
    public static IEnumerable<DateOnly> GetDates(EventDetails details)
    {
        if ((details.StartDate ?? details.EndDate) is not { } first)
        {
            return [];
        }

        var count = (details.EndDate ?? first).DayNumber - first.DayNumber + 1;
        return Enumerable.Range(first.DayNumber, Math.Max(count, 1)).Select(DateOnly.FromDayNumber);
    }
}
