namespace Actors.Tallying.Attendees;

/// <summary>
/// Decides which date an entry counts for, and which tickets are one person. The register, the figures of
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
    private readonly Dictionary<Guid, TimeWindow> _ownPeriods = [];
    private readonly SessionTimeline _timeline;
    private ILookup<Guid?, TimeWindow>? _entryWindows;

    /// <param name="sessions">At least the sessions within two days of the times that will be looked up.</param>
    /// <param name="runs">What <see cref="SessionRunStore"/> has for those times.</param>
    /// <remarks>An instance remembers its results, so it must not be shared between threads.</remarks>
    public AttendanceRules(EntryRules rules, IEnumerable<EventSession> sessions, IEnumerable<SessionRun>? runs = null)
    {
        _rules = rules;
        _hours = new(rules);
        _datesBySession = sessions.ToDictionary(
            session => session.Id,
            session => new AttendanceDate(EventDays.GetDate(session.Start, rules.Event), session)
        );
        _timeline = new(_datesBySession.Values.Select(date => date.Session!), runs ?? []);
        HeldSessions = [.. AttendanceDate.Sort(_datesBySession.Values.Where(date => !date.Session!.IsCalledOff))];
    }

    public EntryRules EntryRules => _rules;

    /// <summary>The sessions that are not called off, in order.</summary>
    public IReadOnlyList<AttendanceDate> HeldSessions { get; }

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
    /// Returns when an entry can count for a session as its own: on its day, or while its tickets are valid. Any other
    /// was made before the session was moved to another day, or with a ticket for the wrong day.
    /// </summary>
    public static TimeWindow GetOwnPeriod(EntryRules rules, EventSession session)
    {
        var main = rules.Zones[0];
        var day = ZoneDays.GetPeriod(rules, main, ZoneDays.GetDay(rules, main, session.Start));
        var validity = session.GetValidity();
        return new(new[] { day.From, validity.From }.Min(), new[] { day.Until, validity.Until }.Max());
    }

    /// <summary>Returns the date that an entry counts for.</summary>
    /// <remarks>A visit that fell within its session keeps it. Any other moves with the ticket.</remarks>
    /// <param name="ticketSessionId">The session that the ticket has now, or null if it is for all dates.</param>
    /// <param name="entrySessionId">See <see cref="Scan.SessionId"/>.</param>
    public AttendanceDate GetDate(DateTimeOffset entry, Guid? ticketSessionId, Guid? entrySessionId = null)
    {
        var own = FindOwn(ticketSessionId, entry);
        var hadNoSession = entrySessionId == Guid.Empty || (entrySessionId is null && own is null);
        var visitedId = hadNoSession ? _timeline.FindRunning(entry) : entrySessionId;
        if (visitedId is null)
        {
            return own ?? FindSession(_timeline.FindNearest(entry)) ?? new(GetDay(entry));
        }

        // A wrong booking can admit a person during the right session, because doors open early.
        var visited = FindOwn(visitedId, entry);
        var isCorrected = IsRunning(own) && !IsRunning(visited);
        return (isCorrected ? own : visited ?? own) ?? new(GetDay(entry));

        bool IsRunning(AttendanceDate? date) =>
            date?.Session is { } session && session.Start <= entry && entry < session.End;
    }

    /// <summary>Returns the periods in which the entry of a ticket without a session counts for one, in order.</summary>
    public IEnumerable<TimeWindow> ListEntryWindows(EventSession session)
    {
        _entryWindows ??= SplitBySession().ToLookup(part => part.SessionId, part => part.Window);
        return _entryWindows[session.Id];
    }

    /// <summary>Returns the period from the first to the last of <see cref="ListEntryWindows"/>.</summary>
    /// <remarks>If other sessions take all entries, it is the session's own times.</remarks>
    public TimeWindow GetEntrySpan(EventSession session)
    {
        var windows = ListEntryWindows(session).DefaultIfEmpty(new(session.Start, session.End)).ToList();
        return new(windows.Min(window => window.From), windows.Max(window => window.Until));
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

    /// <summary>Returns a session if a time is in its <see cref="GetOwnPeriod"/>, or else null.</summary>
    private AttendanceDate? FindOwn(Guid? id, DateTimeOffset time) =>
        FindSession(id) is { Session: { } session } date && GetCachedOwnPeriod(session).Contains(time) ? date : null;

    private TimeWindow GetCachedOwnPeriod(EventSession session)
    {
        if (!_ownPeriods.TryGetValue(session.Id, out var period))
        {
            period = GetOwnPeriod(_rules, session);
            _ownPeriods[session.Id] = period;
        }

        return period;
    }

    /// <summary>Returns the longest periods in which the entries of tickets without a session count alike.</summary>
    private List<(Guid? SessionId, TimeWindow Window)> SplitBySession()
    {
        var cuts = _timeline
            .Runs.Select(run => FindSession(run.SessionId)?.Session)
            .OfType<EventSession>()
            .Select(GetCachedOwnPeriod)
            .SelectMany(period => new[] { period.From, period.Until });
        List<(Guid? SessionId, TimeWindow Window)> parts = [];
        foreach (var window in _timeline.Split(cuts))
        {
            var id = GetDate(window.From, ticketSessionId: null).Session?.Id;
            if (parts is [.., var last] && last.SessionId == id)
            {
                parts[^1] = (id, last.Window with { Until = window.Until });
            }
            else
            {
                parts.Add((id, window));
            }
        }

        return parts;
    }
}
