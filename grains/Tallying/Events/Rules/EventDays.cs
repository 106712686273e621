namespace Actors.Tallying.Events;

/// <summary>The days for which an event can have day tickets. <see cref="ZoneDays"/> defines their periods.</summary>
public static class EventDays
{
    /// <summary>The highest number of days for which presets and the console offer day tickets.</summary>
    public const int MaxDays = 31;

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

    /// <summary>Returns the day that a period covers exactly, or null. Days end as they do in the main zone.</summary>
    public static DateOnly? FindDay(TimeWindow window, EntryRules rules)
    {
        var day = ZoneDays.GetDay(rules, rules.Zones[0], window.From);
        return ZoneDays.GetPeriod(rules, rules.Zones[0], day) == window ? day : null;
    }

    /// <summary>Returns the day that starts at a time, in the calendar or in the main zone, or null.</summary>
    public static DateOnly? FindDayStartingAt(DateTimeOffset time, EntryRules rules)
    {
        var date = GetDate(time, rules.Event);
        if (ZoneDays.GetPeriod(rules.Event, TimeOnly.MinValue, date).From == time)
        {
            return date;
        }

        var day = ZoneDays.GetDay(rules, rules.Zones[0], time);
        return ZoneDays.GetPeriod(rules, rules.Zones[0], day).From == time ? day : null;
    }

    /// <summary>Returns the calendar date of a time in the event's time zone.</summary>
    public static DateOnly GetDate(DateTimeOffset time, EventDetails details) =>
        DateOnly.FromDateTime(TimeZones.Find(details.TimeZone).ToLocalTime(time));

    /// <summary>Returns whether a time is so extreme that it stands for "no limit".</summary>
    public static bool IsUnlimited(DateTimeOffset time) => time.Year is <= 1970 or >= 2999;
}
