namespace Actors.Tallying.Attendees;

/// <summary>Who attended which dates of a period. It is derived for each request, and never stored.</summary>
/// <remarks>It remembers its results, so it must not be shared between threads.</remarks>
public sealed class Register
{
    private readonly Dictionary<AttendanceDate, int> _arrivals;
    private readonly Dictionary<AttendanceDate, DateFigures> _keptFigures;
    private readonly Dictionary<(AttendanceDate Date, string? Type), List<TimeWindow>> _entitlements = [];

    /// <param name="tickets">Tickets with their marks in the period. Those of other periods are left out.</param>
    /// <param name="gap">What retention has deleted of the period, or null.</param>
    public Register(
        AttendanceRules rules,
        DayRange period,
        IEnumerable<RegisterTicket> tickets,
        RegisterGap? gap = null
    )
    {
        Rules = rules;
        Period = period;
        var window = GetWindow(period);
        var listed = tickets.Where(ticket => ticket.Marks.Count > 0 || IsValidIn(ticket, window));
        People = [.. AttendanceRules.GroupByPerson(listed).Select(group => new RegisterPerson(group))];
        _arrivals = People.SelectMany(person => person.Dates).CountBy(date => date).ToDictionary();
        CompleteFrom = gap?.CompleteFrom;
        _keptFigures = gap?.GetFiguresByDate(rules) ?? [];
        Dates = [.. AttendanceDate.Sort(ListPlannedDates().Union(_arrivals.Keys).Union(_keptFigures.Keys))];
    }

    /// <summary>The period of a register for which none was chosen.</summary>
    public static DayRange AllDays { get; } = new(new(1971, 1, 1), new(2999, 12, 31));

    public AttendanceRules Rules { get; }

    public DayRange Period { get; }

    /// <summary>The people who attended a date of the period or have a valid ticket for it, in no order.</summary>
    public IReadOnlyList<RegisterPerson> People { get; }

    /// <summary>The period's sessions or days, and any other date that was attended, in order.</summary>
    public IReadOnlyList<AttendanceDate> Dates { get; }

    /// <summary>The first day of which no check-in or tick has been deleted, or null if the period has lost none.</summary>
    public DateOnly? CompleteFrom { get; }

    private EntryRules EntryRules => Rules.EntryRules;

    public static IEnumerable<RegisterPerson> SortBySurname(IEnumerable<RegisterPerson> people) =>
        people.OrderBy(person => person.Main.SortKey, StringComparer.Ordinal).ThenBy(person => person.Main.HolderId);

    public int CountArrived(AttendanceDate date) =>
        _keptFigures.GetValueOrDefault(date)?.Arrived ?? _arrivals.GetValueOrDefault(date);

    /// <summary>Counts the people who have a valid ticket for a date, or attended it.</summary>
    public int CountExpected(AttendanceDate date) =>
        _keptFigures.GetValueOrDefault(date)?.Expected
        ?? People.Count(person => GetStatus(person, date) is not RegisterStatus.NotExpected);

    /// <summary>Returns false if rows of a date were deleted without its figures being kept.</summary>
    public bool HasFigures(AttendanceDate date) => IsComplete(date) || _keptFigures.ContainsKey(date);

    public bool IsComplete(AttendanceDate date) => !(date.Day < CompleteFrom);

    public RegisterStatus GetStatus(RegisterPerson person, AttendanceDate date)
    {
        var isTicked = false;
        var isExpected = false;
        foreach (var ticket in person.Tickets)
        {
            foreach (var mark in ticket.Marks)
            {
                if (mark.Date.Day != date.Day || mark.Date != date)
                {
                    continue;
                }

                if (mark.Entries > 0)
                {
                    return RegisterStatus.CheckedIn;
                }

                isTicked = true;
            }

            isExpected = isExpected || IsExpected(ticket, date);
        }

        if (isTicked)
        {
            return RegisterStatus.Ticked;
        }

        if (!isExpected)
        {
            return RegisterStatus.NotExpected;
        }

        return IsComplete(date) ? RegisterStatus.NotArrived : RegisterStatus.Unknown;
    }

    private TimeWindow GetWindow(DayRange days) =>
        new(
            ZoneDays.GetPeriod(EntryRules, EntryRules.Zones[0], days.From).From,
            ZoneDays.GetPeriod(EntryRules, EntryRules.Zones[0], days.To).Until
        );

    private static bool Overlap(TimeWindow one, TimeWindow other) => one.From < other.Until && other.From < one.Until;

    private bool IsValidIn(RegisterTicket ticket, TimeWindow window)
    {
        if (!ticket.IsValid)
        {
            // A member who has left stays in the register of the sessions before that.
            return ticket.Expectation.Period.Until > window.From
                && Rules.HeldSessions.Any(date =>
                    Period.Contains(date.Day) && ticket.Expectation.Covers(date.Session!)
                );
        }

        return ticket.SessionId is null
            ? Overlap(ticket.Validity, window)
            : Rules.FindSession(ticket.SessionId) is { Session.IsCalledOff: false } date && Period.Contains(date.Day);
    }

    private bool IsExpected(RegisterTicket ticket, AttendanceDate date)
    {
        var isCovered = date.Session is { } session
            ? ticket.Expectation.Covers(session)
            : ticket is { IsValid: true, SessionId: null };
        if (!isCovered || ticket.SessionId is not null)
        {
            return isCovered;
        }

        if (date.Session is not null && WasUsedUp(ticket, date.Session))
        {
            return false;
        }

        if (!_entitlements.TryGetValue((date, ticket.Type), out var windows))
        {
            windows = ListEntitlements(date, ticket.Type);
            _entitlements[(date, ticket.Type)] = windows;
        }

        return windows.Exists(window => Overlap(window, ticket.Validity));
    }

    /// <summary>Returns whether a card's entries in the period had run out before a session.</summary>
    private bool WasUsedUp(RegisterTicket ticket, EventSession session)
    {
        var terms = new TicketTerms(ticket.Type, null, null, Revoked: false, Blocked: false, ticket.ExtraEntries);
        var allowance = EntryRules.GetZoneFor(Zone.MainId, terms) switch
        {
            { Policy: EntryPolicy.Once } => 1,
            { Policy: EntryPolicy.Limited, Max: var max } => max,
            _ => null,
        };

        // A mark has the entries to all zones, of which only one is sure to have been to the main zone.
        return allowance is not null
            && ticket
                .Marks.Where(mark =>
                    mark.Date.Session is { } other
                        ? other.Start < session.Start
                        : mark.Date.Day < Rules.GetDay(session.Start)
                )
                .Sum(mark => EntryRules.Zones.Length == 1 ? mark.Entries : Math.Min(mark.Entries, 1)) >= allowance;
    }

    /// <summary>Returns the parts of a date in which a ticket type may enter any zone.</summary>
    private List<TimeWindow> ListEntitlements(AttendanceDate date, string? type)
    {
        // The members of a season are not expected every day.
        var isEventDay =
            !EntryRules.Event.HasSessions
            && DayRange.Of(EntryRules.Event) is { Length: <= EventDays.MaxDays } days
            && days.Contains(date.Day);
        if (date.Session is null && !isEventDay)
        {
            return [];
        }

        var times = date.Session is { } session ? new(session.Start, session.End) : GetWindow(new(date.Day, date.Day));
        return [.. EntryRules.Zones.SelectMany(zone => Entitlements.GetWindows(EntryRules, zone, type, times))];
    }

    /// <summary>Without sessions, these are the event's days in the period, unless there are too many.</summary>
    private IEnumerable<AttendanceDate> ListPlannedDates()
    {
        if (EntryRules.Event.HasSessions)
        {
            return Rules.HeldSessions.Where(date => Period.Contains(date.Day));
        }

        var eventDays = DayRange.Of(EntryRules.Event) ?? AllDays;
        var first = Math.Max(Period.From.DayNumber, eventDays.From.DayNumber);
        var count = Math.Min(Period.To.DayNumber, eventDays.To.DayNumber) - first + 1;
        return count is > 0 and <= EventDays.MaxDays
            ? Enumerable.Range(first, count).Select(number => new AttendanceDate(DateOnly.FromDayNumber(number)))
            : [];
    }
}
