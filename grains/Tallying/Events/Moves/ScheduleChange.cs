namespace Actors.Tallying.Events;

/// <summary>Moves time windows for one change of an event's dates, times or time zone, in wall-clock time.</summary>
internal sealed class ScheduleChange(EntryRules before, EventDetails after)
{
    /// <summary>A limit of validity within this many days of the event was chosen for the event.</summary>
    private const int MarginDays = 7;

    private const int MaxRepeatedDays = 366;

    private readonly TimeZoneInfo _formerZone = TimeZones.Find(before.Event.TimeZone);
    private readonly TimeZoneInfo _newZone = TimeZones.Find(after.TimeZone);

    public TimeWindow[] Move(MovedItem item, TimeWindow[] windows)
    {
        if (DayRange.Of(before.Event) is not { } former || DayRange.Of(after) is not { } next)
        {
            return [.. windows.Select(window => Shift(window, startDays: 0, endDays: 0))];
        }

        var firstDayShift = next.From.DayNumber - former.From.DayNumber;

        // If days are only added or only removed, Thursday stays Thursday.
        var offset = former.Contains(next) || next.Contains(former) ? 0 : firstDayShift;

        // A ticket for a one-day event is a day ticket, and does not gain days.
        var resizes = former.Length != next.Length && (former.Length > 1 || item is MovedItem.Zone or MovedItem.Reader);
        var isOwnValidity = item is MovedItem.Certificate or MovedItem.Reader;
        if (resizes && !isOwnValidity && RepeatDaily(windows, former, next, offset) is { } repeated)
        {
            return repeated;
        }

        return [.. windows.Select(MoveWindow)];

        TimeWindow MoveWindow(TimeWindow window)
        {
            var days = DayRange.Of(window, before);
            var followsBothEnds = resizes && days.Contains(former);
            var startDays = followsBothEnds ? firstDayShift : offset;
            var endDays = followsBothEnds ? next.To.DayNumber - former.To.DayNumber : offset;
            if (!isOwnValidity)
            {
                return Shift(window, startDays, endDays);
            }

            // A distant limit, such as the day of purchase or the end of a membership, stays unless it is in the way.
            var near = new DayRange(former.From.AddDays(-MarginDays), former.To.AddDays(MarginDays));
            var keepsStart = !days.Overlaps(near) || (days.From < near.From && days.From <= next.From);
            var keepsEnd = !days.Overlaps(near) || (days.To > near.To && days.To >= next.To);
            return Shift(window, keepsStart ? null : startDays, keepsEnd ? null : endDays);
        }
    }

    public TimeWindow AddDays(TimeWindow window, int days) => Shift(window, days, days);

    /// <summary>Moves a time. One that is extreme enough to mean "no limit" stays as it is.</summary>
    public DateTimeOffset AddDays(DateTimeOffset time, int days) => Shift(time, days, TimeSpan.Zero);

    /// <summary>Returns the end as the time since the midnight before the start, which can exceed a day.</summary>
    private static TimeSpan? GetClosing(EventDetails details) =>
        details.EndTime?.ToTimeSpan() + TimeSpan.FromDays(details.EndTime <= details.StartTime ? 1 : 0);

    /// <summary>Gives each new day windows if each former day had its own. Otherwise returns null.</summary>
    private TimeWindow[]? RepeatDaily(TimeWindow[] windows, DayRange former, DayRange next, int offset)
    {
        var byDay = windows.ToLookup(window => DayRange.Of(window, before));
        var isDaily = byDay.Count == former.Length && byDay.All(day => day.Key.Length == 1 && former.Contains(day.Key));
        if (!isDaily || next.Length > MaxRepeatedDays)
        {
            return null;
        }

        return
        [
            .. from day in Enumerable.Range(next.From.DayNumber, next.Length)
            let model = Math.Clamp(day - offset, former.From.DayNumber, former.To.DayNumber)
            from window in byDay[new DayRange(DateOnly.FromDayNumber(model), DateOnly.FromDayNumber(model))]
            select Shift(window, day - model, day - model),
        ];
    }

    /// <summary>Moves each end by some days and with the event's hours. Null keeps its date and time.</summary>
    private TimeWindow Shift(TimeWindow window, int? startDays, int? endDays)
    {
        var (startHours, endHours) = GetHourShifts(window);
        var start = Shift(window.From, startDays, startHours);
        var end = Shift(window.Until, endDays, endHours);

        // A skipped hour can swallow a short window.
        return new TimeWindow(start, start < end ? end : start.AddHours(1));
    }

    private DateTimeOffset Shift(DateTimeOffset time, int? days, TimeSpan hours)
    {
        var distance = days is null ? TimeSpan.Zero : TimeSpan.FromDays(days.Value) + hours;
        if (EventDays.IsUnlimited(time) || (distance == TimeSpan.Zero && before.Event.TimeZone == after.TimeZone))
        {
            return time;
        }

        var local = _formerZone.ToLocalTime(time) + distance;
        return DayEnds.ToInstant(DateOnly.FromDateTime(local), TimeOnly.FromDateTime(local), _newZone);
    }

    /// <summary>A window that includes the event's start or end keeps its distance from it.</summary>
    private (TimeSpan Start, TimeSpan End) GetHourShifts(TimeWindow window)
    {
        if (before.Event.StartTime?.ToTimeSpan() is not { } opening || after.StartTime is not { } newStart)
        {
            return default;
        }

        var closing = GetClosing(before.Event);
        var startShift = newStart.ToTimeSpan() - opening;
        var endShift = (GetClosing(after) - closing) ?? startShift;
        if (IsDayLimit(window.From))
        {
            return (TimeSpan.Zero, IsDayLimit(window.Until) ? TimeSpan.Zero : endShift);
        }

        var lastDay = DayRange.Of(window, before).To.ToDateTime(TimeOnly.MinValue);
        var includesStart = _formerZone.ToLocalTime(window.From).TimeOfDay <= opening;
        var includesEnd = _formerZone.ToLocalTime(window.Until) - lastDay >= closing;
        return (includesStart, includesEnd) switch
        {
            (true, true) => (startShift, endShift),
            (true, false) => (startShift, startShift),
            (false, true) => (endShift, endShift),
            _ => startShift == endShift ? (startShift, endShift) : default,
        };
    }

    private bool IsDayLimit(DateTimeOffset time) =>
        EventDays.IsUnlimited(time) || EventDays.FindDayStartingAt(time, before) is not null;
}
