namespace Actors;

/// <summary>Converts between the local times of a <see cref="RepeatRule"/> and instants.</summary>
public static class RepeatTimes
{
    /// <summary>Converts a local period. If the clocks move its start up to its end, it keeps its length.</summary>
    public static TimeWindow ToWindow(this TimeZoneInfo zone, DateTime start, DateTime end)
    {
        var from = zone.ToInstant(start);
        var until = zone.ToInstant(end);
        return new(from, until > from ? until : from + (end - start));
    }

    /// <summary>
    /// Returns the local start and end of a date. Where the clocks skipped the rule's times, these are the times as
    /// typed, so that a date that moves to another day does not take the lost hour with it.
    /// </summary>
    public static (DateTime Start, DateTime End) ToTypedTimes(this RepeatRule rule, TimeWindow times, TimeZoneInfo zone)
    {
        var start = zone.ToLocalTime(times.From);
        var typedStart = start.Date + rule.GetShiftedStart().TimeOfDay;
        var typedEnd = typedStart + (rule.GetShiftedEnd() - rule.GetShiftedStart());
        var typed = zone.ToWindow(typedStart, typedEnd);
        return (
            typed.From == times.From ? typedStart : start,
            typed.Until == times.Until ? typedEnd : zone.ToLocalTime(times.Until)
        );
    }
}
