namespace Actors.Tallying.Events;

/// <summary>Consecutive days, including both ends.</summary>
public sealed record DayRange(DateOnly From, DateOnly To)
{
    public int Length => To.DayNumber - From.DayNumber + 1;

    private IEnumerable<DateOnly> Days => Enumerable.Range(0, Length).Select(From.AddDays);

    public bool Contains(DateOnly day) => From <= day && day <= To;

    public IEnumerable<DayRange> SplitIntoDays() => Days.Select(day => new DayRange(day, day));

    public IEnumerable<DayRange> SplitIntoMonths() =>
        Days.GroupBy(day => (day.Year, day.Month)).Select(month => new DayRange(month.First(), month.Last()));

    /// <summary>Returns the days of an event, or null if it has no dates.</summary>
    internal static DayRange? Of(EventDetails details) =>
        details.StartDate is { } first ? new(first, details.EndDate ?? first) : null;

    /// <summary>Returns the days of a window. There is at least the one on which it starts.</summary>
    internal static DayRange Of(TimeWindow window, EntryRules rules)
    {
        var first = GetFirstDay(window.From, rules);
        var last = GetLastDay(window.Until, rules);
        return new(first, last < first ? first : last);
    }

    /// <summary>Returns whether an event has dates and any of the windows falls on them.</summary>
    internal static bool IsOnEvent(IEnumerable<TimeWindow> windows, EntryRules rules) =>
        Of(rules.Event) is { } days && windows.Any(window => Of(window, rules).Overlaps(days));

    internal static DateOnly GetFirstDay(DateTimeOffset start, EntryRules rules)
    {
        if (EventDays.IsUnlimited(start))
        {
            return DateOnly.FromDateTime(start.UtcDateTime);
        }

        var local = TimeZones.Find(rules.Event.TimeZone).ToLocalTime(start);
        return TimeOnly.FromDateTime(local) == rules.Zones[0].DayEnds
            ? ZoneDays.GetDay(rules, rules.Zones[0], start)
            : DateOnly.FromDateTime(local);
    }

    /// <summary>An end at night counts for the evening before.</summary>
    internal static DateOnly GetLastDay(DateTimeOffset end, EntryRules rules)
    {
        if (EventDays.IsUnlimited(end))
        {
            return DateOnly.FromDateTime(end.UtcDateTime);
        }

        var local = TimeZones.Find(rules.Event.TimeZone).ToLocalTime(end);
        return TimeOnly.FromDateTime(local) == rules.Zones[0].DayEnds
            ? ZoneDays.GetDay(rules, rules.Zones[0], end.AddTicks(-1))
            : DateOnly.FromDateTime(local.AddTicks(-1) - EventHours.NightEnds.ToTimeSpan());
    }

    internal bool Contains(DayRange other) => From <= other.From && other.To <= To;

    internal bool Overlaps(DayRange other) => From <= other.To && other.From <= To;
}
