namespace Actors.Api.Tallying;

/// <summary>The days of an event, and the period of time that each of them covers.</summary>
internal static class EventDays
{
    /// <summary>The highest number of days for which presets and the console offer day tickets.</summary>
    public const int MaxDays = 31;

    private const int Noon = 12;

    /// <summary>Returns the event's days, or none if it has no dates or more than <see cref="MaxDays"/> days.</summary>
    public static DateOnly[] List(EventDetails details)
    {
        if (details.StartDate is not { } start)
        {
            return [];
        }

        var count = (details.EndDate ?? start).DayNumber - start.DayNumber + 1;
        return count > MaxDays ? [] : [.. Enumerable.Range(0, count).Select(start.AddDays)];
    }

    /// <summary>
    /// Returns the period of a day. A day that ends before noon, such as at 04:00, ends on the next date. A day that
    /// ends later, such as at 23:00, starts on the previous date.
    /// </summary>
    public static TimeWindow GetWindow(DateOnly day, TimeOnly dayEnds, EventDetails details)
    {
        var timeZone = TimeZones.Find(details.TimeZone);
        var startDate = dayEnds.Hour < Noon ? day : day.AddDays(-1);
        return new TimeWindow(
            DayEnds.ToInstant(startDate, dayEnds, timeZone),
            DayEnds.ToInstant(startDate.AddDays(1), dayEnds, timeZone)
        );
    }

    /// <summary>Returns the day that a period covers exactly, or null. Days end as they do in the main zone.</summary>
    public static DateOnly? FindDay(TimeWindow window, EntryRules rules)
    {
        var middle = window.From + ((window.Until - window.From) / 2);
        var day = DateOnly.FromDateTime(TimeZones.Find(rules.Event.TimeZone).ToLocalTime(middle));
        DateOnly[] candidates = [day, day.AddDays(1)];
        return candidates
            .Where(candidate => GetWindow(candidate, rules.Zones[0].DayEnds, rules.Event) == window)
            .Cast<DateOnly?>()
            .FirstOrDefault();
    }
}
