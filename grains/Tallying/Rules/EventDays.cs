namespace Actors.Tallying;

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
}
