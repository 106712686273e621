namespace Actors.Tallying.Attendees;

/// <summary>
/// Decides which date an entry counts for, and which tickets are one person (ADR 164). The register, the figures of
/// visitors and sessions, and certificates of attendance all follow from it.
/// </summary>
public sealed class AttendanceRules
{
    /// <summary>An entry outside all sessions counts for the nearest one, if that is at most this far away.</summary>
    public static readonly TimeSpan MaxEntryDistance = TimeSpan.FromHours(3);

    private readonly EntryRules _rules;
    private readonly EventHours _hours;
    private readonly Dictionary<Guid, AttendanceDate> _datesBySession;
    private readonly Dictionary<long, DateOnly> _daysByMinute = [];

    /// <summary>The sessions that are not called off, by their start.</summary>
    private readonly AttendanceDate[] _held;

    private readonly TimeSpan _longestSession;

    /// <param name="sessions">At least the sessions within two days of the times that will be looked up.</param>
    /// <remarks>An instance remembers its results, so it must not be shared between threads.</remarks>
    public AttendanceRules(EntryRules rules, IEnumerable<EventSession> sessions)
    {
        _rules = rules;
        _hours = new(rules);
        _datesBySession = sessions.ToDictionary(
            session => session.Id,
            session => new AttendanceDate(EventDays.GetDate(session.Start, rules.Event), session)
        );
        _held = [.. AttendanceDate.Sort(_datesBySession.Values.Where(date => !date.Session!.IsCalledOff))];
        _longestSession = _held.Select(date => date.Session!.End - date.Session.Start).DefaultIfEmpty().Max();
    }

    public EntryRules EntryRules => _rules;

    /// <summary>The sessions that are not called off, in order.</summary>
    public IReadOnlyList<AttendanceDate> HeldSessions => _held;

    /// <summary>Groups tickets into people. Each has at most one ticket for a session, which they may have held twice.</summary>
    /// <remarks>
    /// Namesakes who share an address cannot be told apart across sessions, so their tickets are paired in a fixed
    /// order. Used tickets come first, so that a spare one does not split a person's attendance.
    /// </remarks>
    public static IEnumerable<List<RegisterTicket>> GroupByPerson(IEnumerable<RegisterTicket> tickets)
    {
        var people = new Dictionary<(string Identity, int Rank), List<RegisterTicket>>();
        var ranks = new Dictionary<(string Identity, Guid? SessionId), int>();
        var ranksByTicket = new Dictionary<(string Identity, Guid TicketId), int>();
        var separate = new List<List<RegisterTicket>>();
        foreach (var ticket in tickets.OrderBy(ticket => ticket.Marks.Count == 0).ThenBy(ticket => ticket.HolderId))
        {
            if (ticket.Identity is not { } identity)
            {
                separate.Add([ticket]);
                continue;
            }

            var ticketKey = (identity, ticket.TicketId ?? ticket.HolderId);
            if (!ranksByTicket.TryGetValue(ticketKey, out var rank))
            {
                rank = ranks.GetValueOrDefault((identity, ticket.SessionId));
                ranks[(identity, ticket.SessionId)] = rank + 1;
                ranksByTicket[ticketKey] = rank;
            }

            if (!people.TryAdd((identity, rank), [ticket]))
            {
                people[(identity, rank)].Add(ticket);
            }
        }

        return people.Values.Concat(separate);
    }

    /// <summary>Returns what one person's tickets have in common, or null if a ticket counts by itself.</summary>
    /// <param name="ownName">The holder's name, and never the buyer's.</param>
    public static string? GetIdentity(string ownName, string recipient)
    {
        // This only has to rule out placeholders such as "none". Parsing every address would take seconds.
        var isAddress = recipient.Contains('@', StringComparison.Ordinal);
        return isAddress && ownName.Length > 0 ? $"{recipient.ToLowerInvariant()}\n{NameKey.From(ownName)}" : null;
    }

    /// <summary>
    /// Returns the time from which a ticket's entry counts for its own session. An earlier one was made before the
    /// session was postponed, or the ticket was moved to it.
    /// </summary>
    public static DateTimeOffset GetEarliestEntry(EntryRules rules, EventSession session)
    {
        var main = rules.Zones[0];
        var day = ZoneDays.GetPeriod(rules, main, ZoneDays.GetDay(rules, main, session.Start));
        var doorsOpen = session.GetValidity().From;
        return day.From < doorsOpen ? day.From : doorsOpen;
    }

    /// <summary>Returns the date that an entry counts for.</summary>
    /// <param name="ticketSessionId">The session of the ticket, or null if it is for all dates.</param>
    public AttendanceDate GetDate(DateTimeOffset entry, Guid? ticketSessionId)
    {
        if (
            FindSession(ticketSessionId) is { Session: { } session } own
            && (session.GetValidity().Contains(entry) || GetDay(entry) == GetDay(session.Start))
        )
        {
            return own;
        }

        return FindNearestAdmitting(entry) ?? FindNearby(entry) ?? new(GetDay(entry));
    }

    /// <summary>Returns the period in which the entry of a ticket without a session counts for a session.</summary>
    /// <remarks>For queries. It is exact unless one session lies within another.</remarks>
    public TimeWindow GetEntryWindow(EventSession session)
    {
        var step = TimeSpan.FromSeconds(1);
        var from = FindLastCounting(session.Start - MaxEntryDistance - step);
        return session.IsCalledOff
            ? new(session.Start, session.Start)
            : new(from, FindLastCounting(session.End + MaxEntryDistance + step) + step);

        // Bisects between the start, which counts for the session, and a time that is too far away.
        DateTimeOffset FindLastCounting(DateTimeOffset outside)
        {
            var inside = session.Start;
            while ((outside - inside).Duration() > step)
            {
                var middle = inside.AddSeconds((long)(outside - inside).TotalSeconds / 2);
                if (GetDate(middle, ticketSessionId: null).Session?.Id == session.Id)
                {
                    inside = middle;
                }
                else
                {
                    outside = middle;
                }
            }

            return inside;
        }
    }

    /// <summary>Like <see cref="GetDate(DateTimeOffset, Guid?)"/>, but a walk-in's earlier visits keep their sessions.</summary>
    public AttendanceDate GetDateOfEntry(RegisterTicket ticket, DateTimeOffset entry)
    {
        var isEarlierVisit = ticket.IsWalkIn && entry < ticket.Validity.From;
        return isEarlierVisit && FindNearestAdmitting(entry) is { } earlier
            ? earlier
            : GetDate(entry, ticket.SessionId);
    }

    /// <summary>Returns the date that a tick counts for. It stays on its day if its session leaves that day.</summary>
    public AttendanceDate GetDate(RegisterTick tick) =>
        FindSession(tick.SessionId) is { } date && date.Day == tick.Day ? date : new(tick.Day);

    public AttendanceDate? FindSession(Guid? id) => id is null ? null : _datesBySession.GetValueOrDefault(id.Value);

    /// <summary>Returns whether a date can have been attended by now.</summary>
    public bool HasBegun(AttendanceDate date, DateTimeOffset now) =>
        date.Session is { } session ? session.Start <= now : date.Day <= GetDay(now);

    /// <summary>Returns the day of a time. After midnight, that is the previous evening until it has ended.</summary>
    public DateOnly GetDay(DateTimeOffset time)
    {
        // Days change on a whole minute, and a large event has hundreds of entries in each.
        var minute = time.UtcTicks / TimeSpan.TicksPerMinute;
        if (!_daysByMinute.TryGetValue(minute, out var day))
        {
            day = ZoneDays.GetDay(_rules, _rules.Zones[0], time);
            var eve = day.AddDays(-1);
            day = eve >= _rules.Event.StartDate && time < _hours.GetPeriod(eve, eve).End ? eve : day;
            _daysByMinute[minute] = day;
        }

        return day;
    }

    /// <summary>Of two sessions that are equally near, it returns the earlier one.</summary>
    private AttendanceDate? FindNearestAdmitting(DateTimeOffset time)
    {
        var earliestStart = time - _longestSession - TimeSpan.FromMinutes(EventSession.MinMarginMinutes);
        var latestStart = time.AddMinutes(EventSession.MaxMarginMinutes);
        AttendanceDate? nearest = null;
        var nearestDistance = TimeSpan.MaxValue;
        for (var index = CountStartingBy(latestStart) - 1; index >= 0; index--)
        {
            var session = _held[index].Session!;
            if (session.Start < earliestStart || time - session.Start > nearestDistance)
            {
                break;
            }

            var distance = (time - session.Start).Duration();
            if (distance <= nearestDistance && session.GetValidity().Contains(time))
            {
                nearest = _held[index];
                nearestDistance = distance;
            }
        }

        return nearest;
    }

    /// <summary>Returns the session whose start or end is nearest to a time at which none admits.</summary>
    private AttendanceDate? FindNearby(DateTimeOffset time)
    {
        var first = CountStartingBy(time - MaxEntryDistance - _longestSession - TimeSpan.FromTicks(1));
        var candidates = new ArraySegment<AttendanceDate>(
            _held,
            first,
            CountStartingBy(time + MaxEntryDistance) - first
        );
        return candidates.Where(date => GetDistance(date) <= MaxEntryDistance).MinBy(GetDistance);

        TimeSpan GetDistance(AttendanceDate date) =>
            date.Session!.Start > time ? date.Session.Start - time : time - date.Session.End;
    }

    private int CountStartingBy(DateTimeOffset time)
    {
        var low = 0;
        var high = _held.Length;
        while (low < high)
        {
            var middle = (low + high) / 2;
            if (_held[middle].Session!.Start <= time)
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
}
