namespace Actors.Tallying.Events;

/// <summary>Applies an event's start and end time to its days.</summary>
/// <remarks>
/// The times are the hours of each day, such as 09:00–18:00 or 20:00–02:00. If they cannot be, as in "Friday 18:00 to
/// Sunday 16:00", the event runs without a break.
/// </remarks>
/// <param name="dayEnds">When a day ends in the main zone.</param>
public sealed class EventHours(EventDetails details, TimeOnly dayEnds)
{
    /// <summary>An end up to this time of the morning is the end of the previous evening.</summary>
    public static readonly TimeOnly NightEnds = new(8, 0);

    /// <summary>Late enough that an evening which runs past midnight still belongs to its day.</summary>
    public static readonly TimeOnly UsualDayEnd = new(4, 0);

    private readonly TimeZoneInfo _timeZone = TimeZones.Find(details.TimeZone);

    public EventHours(EntryRules rules)
        : this(rules.Event, rules.Zones[0].DayEnds) { }

    private bool EndsAfterMidnight => details.EndTime <= details.StartTime;

    private bool HasSeveralDates => details.EndDate > details.StartDate;

    /// <summary>Whether the times are the start and end of the whole event, instead of daily hours.</summary>
    public bool IsContinuous => HasSeveralDates && EndsAfterMidnight && details.EndTime > NightEnds;

    /// <summary>Whether the day ends during the daily hours of an event of several days.</summary>
    public bool IsCutByDayEnd => HasSeveralDates && !IsContinuous && IsDayEndBetweenTimes;

    /// <summary>Whether the day ends between the start and end time of an event that runs without a break.</summary>
    public bool IsNightCutByDayEnd => IsContinuous && IsDayEndBetweenTimes;

    private bool IsDayEndBetweenTimes =>
        details is { StartTime: { } start, EndTime: { } end } && dayEnds != start && dayEnds.IsBetween(start, end);

    /// <summary>Returns when days should end. After a long night, attendees get up to an hour to leave.</summary>
    public static TimeOnly SuggestDayEnd(EventDetails? schedule)
    {
        if (schedule is not { StartTime: { } start, EndTime: { } end })
        {
            return UsualDayEnd;
        }

        if (start < UsualDayEnd && (end > UsualDayEnd || end <= start))
        {
            // The usual time is within the hours of an event that starts this early.
            return end > start ? TimeOnly.MinValue : start;
        }

        if (end > start || end > NightEnds)
        {
            return UsualDayEnd;
        }

        TimeOnly[] limits = [end.AddHours(1), start, NightEnds];
        var earliest = limits.Min();
        return earliest > UsualDayEnd ? earliest : UsualDayEnd;
    }

    /// <summary>Returns the period of the whole event, or null if it has no dates.</summary>
    public TicketPeriod? GetPeriod()
    {
        if ((details.StartDate ?? details.EndDate) is not { } first)
        {
            return null;
        }

        // "The 27th at 22:00 to the 28th at 02:00" ends on the 28th, unless that day itself lasts until 02:00.
        var last = details.EndDate ?? first;
        var period = GetPeriod(first, last);
        return HasSeveralDates && EndsAfterMidnight && details.EndTime > dayEnds
            ? period with
            {
                End = At(last, details.EndTime),
            }
            : period;
    }

    /// <summary>Returns the period of a ticket that is valid on whole days.</summary>
    public TicketPeriod GetPeriod(DateOnly first, DateOnly last)
    {
        if (!IsContinuous)
        {
            var endDate = EndsAfterMidnight ? last.AddDays(1) : last;
            return new(first, last, At(first, details.StartTime), At(endDate, details.EndTime), HasDailyHours: true);
        }

        var start = first == details.StartDate ? At(first, details.StartTime) : null;
        var end = last == details.EndDate ? At(last, details.EndTime) : null;
        return start is null && end is null
            ? new(first, last)
            : new(first, last, start ?? At(first, TimeOnly.MinValue), end ?? At(last.AddDays(1), TimeOnly.MinValue));
    }

    /// <summary>Returns the instants between which a period lies. Midnight stands in for a missing time.</summary>
    public TimeWindow GetWindow(TicketPeriod period) =>
        new(
            period.Start ?? DayEnds.ToInstant(period.FirstDay, TimeOnly.MinValue, _timeZone),
            period.End ?? DayEnds.ToInstant(period.LastDay.AddDays(1), TimeOnly.MinValue, _timeZone)
        );

    /// <summary>Returns when an event starts and ends, or null if it has no dates.</summary>
    public static TimeWindow? GetEventWindow(EntryRules rules)
    {
        var hours = new EventHours(rules);
        return hours.GetPeriod() is { } period ? hours.GetWindow(period) : null;
    }

    public static bool IsOver(EntryRules rules, DateTimeOffset now) => now >= GetEventWindow(rules)?.Until;

    private DateTimeOffset? At(DateOnly date, TimeOnly? time) =>
        time is null ? null : DayEnds.ToInstant(date, time.Value, _timeZone);
}
