namespace Actors.Tallying;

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
        if (DayNumberRange.Of(before.Event) is not { } former || DayNumberRange.Of(after) is not { } next)
        {
            return [.. windows.Select(window => Shift(window, startDays: 0, endDays: 0))];
        }

        // If days are only added or only removed, Thursday stays Thursday.
        var offset = former.Contains(next) || next.Contains(former) ? 0 : next.First - former.First;

        // A ticket for a one-day event is a day ticket, and does not gain days.
        var resizes = former.Count != next.Count && (former.Count > 1 || item is MovedItem.Zone or MovedItem.Reader);
        var isOwnValidity = item is MovedItem.Certificate or MovedItem.Reader;
        if (resizes && !isOwnValidity && RepeatDaily(windows, former, next, offset) is { } repeated)
        {
            return repeated;
        }

        return [.. windows.Select(MoveWindow)];

        TimeWindow MoveWindow(TimeWindow window)
        {
            var days = DayNumberRange.Of(window, before);
            var followsBothEnds = resizes && days.Contains(former);
            var startDays = followsBothEnds ? next.First - former.First : offset;
            var endDays = followsBothEnds ? next.Last - former.Last : offset;
            if (!isOwnValidity)
            {
                return Shift(window, startDays, endDays);
            }

            // A distant limit, such as the day of purchase or the end of a membership, stays unless it is in the way.
            var near = new DayNumberRange(former.First - MarginDays, former.Last + MarginDays);
            var keepsStart = !days.Overlaps(near) || (days.First < near.First && days.First <= next.First);
            var keepsEnd = !days.Overlaps(near) || (days.Last > near.Last && days.Last >= next.Last);
            return Shift(window, keepsStart ? null : startDays, keepsEnd ? null : endDays);
        }
    }

    /// <summary>Returns the end as the time since the midnight before the start, which can exceed a day.</summary>
    private static TimeSpan? GetClosing(EventDetails details) =>
        details.EndTime?.ToTimeSpan() + TimeSpan.FromDays(details.EndTime <= details.StartTime ? 1 : 0);

    /// <summary>Gives each new day windows if each former day had its own. Otherwise returns null.</summary>
    private TimeWindow[]? RepeatDaily(TimeWindow[] windows, DayNumberRange former, DayNumberRange next, int offset)
    {
        var byDay = windows.ToLookup(window => DayNumberRange.Of(window, before));
        var isDaily = byDay.Count == former.Count && byDay.All(day => day.Key.Count == 1 && former.Contains(day.Key));
        if (!isDaily || next.Count > MaxRepeatedDays)
        {
            return null;
        }

        return
        [
            .. from day in Enumerable.Range(next.First, next.Count)
            let model = Math.Clamp(day - offset, former.First, former.Last)
            from window in byDay[new DayNumberRange(model, model)]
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

        var lastDay = DateOnly.FromDayNumber(DayNumberRange.Of(window, before).Last).ToDateTime(TimeOnly.MinValue);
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
