namespace Actors.Tallying.Events;

/// <summary>The schedules that an event has had. It moves times from the one they were set for to the latest.</summary>
/// <remarks>
/// Nothing records what has been moved, because the history of each item tells. A move can therefore be repeated,
/// resumed, or made long after the dates were changed. Adding an offset instead would move some items twice after a
/// crash, and could not restore the times that a shorter event had cut off.
/// </remarks>
internal sealed class EventTimeline
{
    private readonly List<EntryRules> _schedules = [];

    /// <param name="planned">A schedule that is not stored yet, or null.</param>
    public EventTimeline(EntryRulesHistory history, EventDetails? planned = null)
    {
        var current = history.GetCurrent();
        var future = current with { From = DateTimeOffset.MaxValue, Event = planned ?? current.Event };

        // Dates that follow sessions change without moving anything, so the timeline starts after them.
        var versions = history.Versions.Reverse().TakeWhile(version => !version.Event.HasSessions).Reverse();
        foreach (var version in versions.Append(future))
        {
            // While an event is postponed without a date, everything stays on its former dates.
            var previous = _schedules.LastOrDefault()?.Event;
            var schedule = version.Event.GetSchedule();
            if (schedule.StartDate is null && previous is not null)
            {
                schedule = previous with { TimeZone = schedule.TimeZone };
            }

            if (schedule != previous)
            {
                _schedules.Add(current with { From = version.From, Event = schedule });
            }
        }
    }

    public EntryRules Latest => _schedules[^1];

    public IEnumerable<DayRange> FormerDates =>
        _schedules.SkipLast(1).Select(schedule => DayRange.Of(schedule.Event)).OfType<DayRange>().Distinct();

    /// <summary>Returns an item's windows for the latest schedule.</summary>
    /// <param name="history">The windows that the item has had, oldest first. There is at least one entry.</param>
    public TimeWindow[] Move(MovedItem item, IReadOnlyList<DatedWindows> history)
    {
        // Start from the last value that a person chose, so that moving back restores what a move has cut off.
        var chosen = history[0].Windows;
        var basis = FindBasis(item, history[0]);
        foreach (var (previous, next) in history.Zip(history.Skip(1)))
        {
            if (previous.Windows.SequenceEqual(next.Windows))
            {
                continue;
            }

            // The basis is an estimate for a certificate, whose time of issue is not stored, so try the others too.
            var target = GetIndexAt(next.SetAt);
            var others = Enumerable.Range(0, item == MovedItem.Certificate ? target : 0).Reverse();
            basis = others
                .Prepend(Math.Min(basis, target))
                .FirstOrDefault(source => Project(item, chosen, source, target).SequenceEqual(next.Windows), -1);
            if (basis < 0)
            {
                chosen = next.Windows;
                basis = FindBasis(item, next);
            }
        }

        return Project(item, chosen, basis, _schedules.Count - 1);
    }

    private int GetIndexAt(DateTimeOffset time) =>
        Math.Max(0, _schedules.FindLastIndex(schedule => schedule.From <= time));

    /// <summary>Returns the index of the schedule for which windows were set.</summary>
    private int FindBasis(MovedItem item, DatedWindows value)
    {
        var inForce = GetIndexAt(value.SetAt);
        if (DayRange.IsOnEvent(value.Windows, _schedules[inForce]))
        {
            return inForce;
        }

        // They may have been entered before the event's dates were corrected, or imported from an outdated file.
        var later = _schedules.FindIndex(inForce, Fits);
        if (later >= 0)
        {
            return _schedules[later].Event.TimeZone == _schedules[inForce].Event.TimeZone ? later : inForce;
        }

        var earlier = item == MovedItem.Certificate ? _schedules.FindLastIndex(inForce, Fits) : -1;
        return earlier >= 0 ? earlier : inForce;

        bool Fits(EntryRules schedule) => DayRange.IsOnEvent(value.Windows, schedule);
    }

    private TimeWindow[] Project(MovedItem item, TimeWindow[] windows, int source, int target)
    {
        while (source < target)
        {
            // Skip to the last schedule of the same length. Changing one date after the other is then a plain shift.
            var length = DayRange.Of(_schedules[source].Event)?.Length;
            var sameLength = _schedules.FindLastIndex(target, schedule =>
                DayRange.Of(schedule.Event)?.Length == length
            );
            var next = Math.Max(source + 1, sameLength);
            windows = new ScheduleChange(_schedules[source], _schedules[next].Event).Move(item, windows);
            source = next;
        }

        return windows;
    }
}

/// <summary>The time windows of an item, and when it got them.</summary>
internal sealed record DatedWindows(DateTimeOffset SetAt, TimeWindow[] Windows);
