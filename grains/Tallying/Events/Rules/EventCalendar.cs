namespace Actors.Tallying.Events;

/// <summary>Tells on which days of an event a period lies, as an organiser would count them.</summary>
/// <remarks>
/// The early hours belong to the previous day. Otherwise a Friday ticket that lasts until 04:00 would count as valid
/// for an event on Saturday.
/// </remarks>
public sealed class EventCalendar
{
    /// <summary>A door that closes this shortly before the start still serves the event.</summary>
    private static readonly TimeSpan s_arrivalTime = TimeSpan.FromHours(1);
    private static readonly TimeOnly s_dawn = new(4, 0);

    private readonly EntryRules _rules;
    private readonly TimeZoneInfo _timeZone;
    private readonly TicketPeriod? _period;
    private readonly DateOnly _firstDay = DateOnly.MinValue;
    private readonly DateOnly _lastDay = DateOnly.MaxValue;

    public EventCalendar(EntryRules rules)
    {
        _rules = rules;
        _timeZone = TimeZones.Find(rules.Event.TimeZone);
        var hours = new EventHours(rules);
        _period = hours.GetPeriod();
        if (_period is not null)
        {
            Span = hours.GetWindow(_period);
            _firstDay = _period.FirstDay;
            _lastDay = GetRange(Span).To;
        }

        Days = [.. EventDays.List(rules.Event).Where(day => day <= _lastDay)];
    }

    /// <summary>From the event's start to its end, or all time if it has no dates.</summary>
    public TimeWindow Span { get; } = Entitlements.Always;

    /// <summary>The event's days. There are none if it is ongoing.</summary>
    public ImmutableArray<DateOnly> Days { get; }

    /// <summary>Whether the event has no dates or lasts for more than a month, like a pool or a museum.</summary>
    public bool IsOngoing => Days.IsEmpty;

    public bool HasSeveralDays => _period is not null && _lastDay > _firstDay;

    public bool Overlaps(TimeWindow window)
    {
        var (first, last) = GetRange(window);
        var missesTheHours = window.Until < _period?.Start - s_arrivalTime || window.From >= _period?.End;
        return first <= _lastDay && _firstDay <= last && !missesTheHours;
    }

    /// <summary>Returns the event's days on which any of the periods lies.</summary>
    public DateOnly[] GetDays(IEnumerable<TimeWindow> windows)
    {
        if (IsOngoing)
        {
            return [];
        }

        var ranges = windows.Where(Overlaps).Select(GetRange).ToList();
        return [.. Days.Where(day => ranges.Exists(range => range.From <= day && day <= range.To))];
    }

    /// <summary>
    /// Returns whether periods would fit into the event, but lie wholly or partly beside it. Longer periods, such as
    /// the crew's, extend beyond the event on purpose.
    /// </summary>
    public bool IsDisplaced(IReadOnlyCollection<TimeWindow> windows)
    {
        var ranges = windows.Select(GetRange).Distinct().ToList();
        return ranges.Exists(range => range.From < _firstDay || range.To > _lastDay)
            && ranges.Sum(range => (long)range.Length) <= Days.Length;
    }

    /// <summary>Returns the event's days from today on.</summary>
    public DateOnly[] GetRemainingDays(DateTimeOffset now)
    {
        var today = EventDays.GetDate(now, _rules.Event);
        return [.. Days.Where(day => day >= today)];
    }

    private DayRange GetRange(TimeWindow window)
    {
        var first = DayRange.GetFirstDay(window.From, _rules);
        var last = DayRange.GetLastDay(window.Until, _rules);
        if (first <= last)
        {
            return new(first, last);
        }

        // The period lies in the early hours of one date.
        var isMorning = TimeOnly.FromDateTime(_timeZone.ToLocalTime(window.From)) >= s_dawn;
        return isMorning || first == _firstDay ? new(first, first) : new(last, last);
    }
}
