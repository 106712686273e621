namespace Actors.Tallying.Attendees;

/// <summary>Asks <see cref="AdmissionRules"/> where and when each class of tickets would be admitted.</summary>
/// <remarks>An instance is not thread-safe.</remarks>
public sealed class AdmissionForecast
{
    private readonly Dictionary<(string? Type, string Zone), Outlook> _outlooks = [];
    private readonly HashSet<string?> _namedTypes;

    public AdmissionForecast(EntryRulesHistory history, IEnumerable<TicketClass> tickets, DateTimeOffset now)
    {
        var rules = history.GetCurrent();
        History = history;
        Now = now;
        Calendar = new EventCalendar(rules);
        _namedTypes = [.. rules.Types.Select(type => type.Id), .. rules.Zones.SelectMany(zone => zone.Types ?? [])];
        Tickets = [.. tickets.Where(ticket => !(Calendar.IsOngoing && HasExpired(ticket)))];
    }

    public EntryRulesHistory History { get; }

    public EntryRules Rules => History.GetCurrent();

    public DateTimeOffset Now { get; }

    public EventCalendar Calendar { get; }

    /// <summary>The tickets to check. At an ongoing event, it is normal that passes have expired.</summary>
    public IReadOnlyList<TicketClass> Tickets { get; }

    /// <summary>Returns the periods in which the tickets are valid, whatever the zone.</summary>
    internal TimeWindow[] GetValidity(TicketClass tickets) =>
        Narrow(Rules.FindType(tickets.Type)?.Windows ?? [Entitlements.Always], tickets);

    /// <summary>Returns the periods during the event in which a zone admits the tickets.</summary>
    internal TimeWindow[] GetAdmissions(TicketClass tickets, Zone zone) =>
        Array.FindAll(Narrow(GetOutlook(tickets.Type, zone).Windows, tickets), Calendar.Overlaps);

    /// <summary>Returns the terms of a type in a zone. Only its allowance and a wrong type hold at all times.</summary>
    internal EntryTerms GetTerms(string? type, Zone zone) => GetOutlook(type, zone).Terms;

    /// <summary>
    /// Returns the zones through which the tickets get into the event. A room that admits every type lies behind the
    /// main entrance, unless that is closed.
    /// </summary>
    internal IEnumerable<Zone> GetEntrances(TicketClass tickets) =>
        Rules.Zones.Where(zone =>
            (zone.Id == Zone.MainId || zone.Types is not null || Rules.Zones[0].Windows is [])
            && GetTerms(tickets.Type, zone).Objection != ScanAnswer.WrongType
        );

    private static TimeWindow[] Narrow(IEnumerable<TimeWindow> windows, TicketClass tickets) =>
        [.. Entitlements.Intersect(windows, [new TimeWindow(tickets.ValidFrom, tickets.ValidUntil)])];

    private bool HasExpired(TicketClass tickets) =>
        tickets.ValidUntil <= Now
        || (Rules.FindType(tickets.Type)?.Windows is [_, ..] windows && windows.All(window => window.Until <= Now));

    private Outlook GetOutlook(string? type, Zone zone)
    {
        // The number of undeclared types has no limit, but the rules treat them all alike.
        var named = _namedTypes.Contains(type) ? type : null;
        if (!_outlooks.TryGetValue((named, zone.Id), out var outlook))
        {
            outlook = Simulate(named, zone);
            _outlooks.Add((named, zone.Id), outlook);
        }

        return outlook;
    }

    /// <summary>The answer changes only where a period starts or ends, so it scans once at each such time.</summary>
    private Outlook Simulate(string? type, Zone zone)
    {
        TimeWindow[] windows = [Entitlements.Always, .. zone.Windows ?? [], .. Rules.FindType(type)?.Windows ?? []];
        var times = windows.SelectMany(window => new[] { window.From, window.Until }).Distinct().Order().ToList();
        var admitted = times
            .Zip(times.Skip(1), (from, until) => new TimeWindow(from, until))
            .Where(window => ScanAt(window.From).Objection is null);
        return new Outlook(Entitlements.Merge(admitted), ScanAt(Now));

        EntryTerms ScanAt(DateTimeOffset time) =>
            AdmissionRules.GetTerms(
                Rules,
                new TicketTerms(type, ValidityStart: null, ValidityEnd: null, Revoked: false, Blocked: false),
                Scan.CreateForStaff(Guid.Empty, "", TallyEventType.Seen, time) with
                {
                    Zone = zone.Id,
                }
            );
    }

    private sealed record Outlook(List<TimeWindow> Windows, EntryTerms Terms);
}
