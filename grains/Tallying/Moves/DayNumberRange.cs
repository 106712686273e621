namespace Actors.Tallying;

/// <summary>Consecutive days, including both ends, as values of <see cref="DateOnly.DayNumber"/>.</summary>
internal readonly record struct DayNumberRange(int First, int Last)
{
    public int Count => Last - First + 1;

    /// <summary>Returns the days of an event, or null if it has no dates.</summary>
    public static DayNumberRange? Of(EventDetails details) =>
        details.StartDate is { } first ? new(first.DayNumber, (details.EndDate ?? first).DayNumber) : null;

    /// <summary>Returns the days of a window. An end at night counts for the evening before.</summary>
    public static DayNumberRange Of(TimeWindow window, EntryRules rules)
    {
        var first = EventDays.IsUnlimited(window.From) ? DateOnly.MinValue : GetFirstDay(window.From, rules);
        var last = EventDays.IsUnlimited(window.Until) ? DateOnly.MaxValue : GetLastDay(window.Until, rules);
        return new(first.DayNumber, Math.Max(first.DayNumber, last.DayNumber));
    }

    /// <summary>Returns whether an event has dates and any of the windows falls on them.</summary>
    public static bool IsOnEvent(IEnumerable<TimeWindow> windows, EntryRules rules) =>
        Of(rules.Event) is { } days && windows.Any(window => Of(window, rules).Overlaps(days));

    public bool Contains(DayNumberRange other) => First <= other.First && other.Last <= Last;

    public bool Overlaps(DayNumberRange other) => First <= other.Last && other.First <= Last;

    private static DateOnly GetFirstDay(DateTimeOffset start, EntryRules rules) =>
        EventDays.FindDayStartingAt(start, rules) ?? EventDays.GetDate(start, rules.Event);

    private static DateOnly GetLastDay(DateTimeOffset end, EntryRules rules) =>
        EventDays.FindDayStartingAt(end, rules)?.AddDays(-1)
        ?? EventDays.GetDate(end.AddTicks(-EventHours.NightEnds.Ticks - 1), rules.Event);
}
