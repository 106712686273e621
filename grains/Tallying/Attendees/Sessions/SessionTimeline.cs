namespace Actors.Tallying.Attendees;

/// <summary>Tells which session a time belongs to, whatever the ticket of the person who arrives then.</summary>
internal sealed class SessionTimeline
{
    private static readonly TimeSpan s_reach = AttendanceRules.MaxEntryDistance;

    /// <summary>The sessions that are not called off, by their start and then by their end.</summary>
    private readonly EventSession[] _held;

    private readonly SessionRun[] _runs;
    private readonly TimeSpan _longest;

    /// <param name="runs">What was running before the sessions were changed. It overrides their present times.</param>
    public SessionTimeline(IEnumerable<EventSession> sessions, IEnumerable<SessionRun> runs)
    {
        _held = [.. sessions.Where(session => !session.IsCalledOff).OrderBy(session => (session.Start, session.End))];
        _runs = [.. runs.OrderBy(run => run.StartsAt)];
        _longest = _held.Select(session => session.End - session.Start).DefaultIfEmpty().Max();
    }

    public IReadOnlyList<SessionRun> Runs => _runs;

    /// <summary>Returns the session that was running at a time. Of several, it is the one that started last.</summary>
    /// <remarks>That is the choice of <see cref="SessionRules.FindCurrent"/>, which is too slow for every entry.</remarks>
    public Guid? FindRunning(DateTimeOffset time)
    {
        if (FindRun(time) is { } run)
        {
            return run.SessionId;
        }

        for (var index = CountStartingBy(time) - 1; index >= 0 && time - _held[index].Start < _longest; index--)
        {
            if (time < _held[index].End)
            {
                return _held[index].Id;
            }
        }

        return null;
    }

    /// <summary>For a time outside all sessions, returns the next one if its doors are open, or else the nearest.</summary>
    public Guid? FindNearest(DateTimeOffset time)
    {
        var first = CountStartingBy(time - s_reach - _longest - TimeSpan.FromTicks(1));
        var candidates = new ArraySegment<EventSession>(_held, first, CountStartingBy(time + s_reach) - first);
        var found = SessionRules.FindCurrent(candidates, time)
            ?? candidates.Where(session => GetDistance(session) <= s_reach).MinBy(GetDistance);
        return found?.Id;

        TimeSpan GetDistance(EventSession session) => session.Start > time ? session.Start - time : time - session.End;
    }

    /// <summary>Splits time into periods, within each of which the answers of this class stay the same.</summary>
    /// <param name="cuts">Further times at which to split.</param>
    public IEnumerable<TimeWindow> Split(IEnumerable<DateTimeOffset> cuts)
    {
        var times = new SortedSet<DateTimeOffset>(cuts);
        times.UnionWith(_runs.SelectMany(run => new[] { run.StartsAt, run.EndsAt }));
        DateTimeOffset? lastEnd = null;
        foreach (var session in _held)
        {
            // At its exact limit, a time still belongs to the earlier session.
            times.UnionWith([session.Start - s_reach, session.GetValidity().From, session.Start]);
            times.UnionWith([session.End, (session.End + s_reach).AddTicks(1)]);
            if (lastEnd is { } end && end < session.Start)
            {
                times.Add((end + ((session.Start - end) / 2)).AddTicks(1));
            }

            lastEnd = lastEnd > session.End ? lastEnd : session.End;
        }

        return times.Zip(times.Skip(1), (from, until) => new TimeWindow(from, until));
    }

    /// <summary>Returns what was running during some periods, as far as <see cref="Runs"/> do not say so yet.</summary>
    public IEnumerable<SessionRun> ListNewRuns(IReadOnlyList<TimeWindow> periods)
    {
        foreach (var part in Split(periods.SelectMany(period => new[] { period.From, period.Until })))
        {
            if (
                FindRun(part.From) is null
                && FindRunning(part.From) is { } id
                && periods.Any(period => period.Contains(part.From))
            )
            {
                yield return new(id, part.From, part.Until);
            }
        }
    }

    private static int CountBy<T>(T[] sorted, Func<T, DateTimeOffset> getStart, DateTimeOffset time)
    {
        var low = 0;
        var high = sorted.Length;
        while (low < high)
        {
            var middle = (low + high) / 2;
            if (getStart(sorted[middle]) <= time)
            {
                low = middle + 1;
            }
            else
            {
                high = middle;
            }
        }

        return low;
    }

    private int CountStartingBy(DateTimeOffset time) => CountBy(_held, session => session.Start, time);

    private SessionRun? FindRun(DateTimeOffset time)
    {
        var count = CountBy(_runs, run => run.StartsAt, time);
        return count > 0 && time < _runs[count - 1].EndsAt ? _runs[count - 1] : null;
    }
}
