namespace Actors.Tallying.Reports;

/// <summary>Finds the most serious fault of a class of tickets, so that each ticket is reported once.</summary>
internal sealed class TicketFaults(AdmissionForecast forecast)
{
    /// <summary>At a longer event, such as an exhibition, an undated ticket is usually for one visit.</summary>
    public const int MaxFestivalDays = 7;

    private readonly EntryRules _rules = forecast.Rules;
    private readonly EventCalendar _calendar = forecast.Calendar;
    private readonly DateOnly[] _remainingDays = forecast.Calendar.GetRemainingDays(forecast.Now);
    private readonly Dictionary<string, DateOnly[]?> _namedDays = new(StringComparer.Ordinal);
    private readonly bool _hasDayTickets = forecast.Tickets.Any(tickets =>
        forecast.Rules.FindType(tickets.Type)?.Windows is not null
    );

    public TicketFault Find(TicketClass tickets)
    {
        var type = _rules.FindType(tickets.Type);
        if (type?.Windows is { } windows && !windows.Any(_calendar.Overlaps))
        {
            return TicketFault.TypeOutsideEvent;
        }

        var validity = forecast.GetValidity(tickets);
        if (!validity.Any(_calendar.Overlaps))
        {
            // A session is always part of the event, so only the type can be at fault.
            return tickets.IsForSession && type is not null
                ? TicketFault.TypeOutsideEvent
                : TicketFault.ValidityOutsideEvent;
        }

        var entrances = forecast.GetEntrances(tickets).ToList();
        var admissions = entrances.SelectMany(zone => forecast.GetAdmissions(tickets, zone)).ToList();
        if (admissions.Count == 0)
        {
            return entrances.Count == 0 ? TicketFault.TypeNotAdmitted : TicketFault.EntranceNeverOpen;
        }

        if (_rules.Event.StartDate is null && IsDayTicketWithoutDay(tickets, type))
        {
            return TicketFault.TypeNamedLikeDay;
        }

        var fault =
            _calendar.IsOngoing || tickets.IsForSession
                ? TicketFault.None
                : FindInDays(tickets, type, validity, admissions);
        return fault == TicketFault.None && type is null ? FindInUndeclared(tickets) : fault;
    }

    private static bool IsLimited(TicketType type) => type is { Windows: not null } or { Policy: not null };

    /// <summary>A card for a weekly class is named after its weekday too, but is not for one date.</summary>
    private bool IsDayTicketWithoutDay(TicketClass tickets, TicketType? type) =>
        type is null or { Windows: null, Policy: null, ValidFor: null }
        && EventDays.IsUnlimited(tickets.ValidUntil)
        && GetNamedDays(type?.Name ?? tickets.Type ?? "") is not null;

    private TicketFault FindInDays(
        TicketClass tickets,
        TicketType? type,
        TimeWindow[] validity,
        List<TimeWindow> admissions
    )
    {
        var hasChosenDays = type?.Windows is not null;
        if (_calendar.IsDisplaced(validity))
        {
            return hasChosenDays ? TicketFault.TypePartlyOutsideEvent : TicketFault.ValidityPartlyOutsideEvent;
        }

        // An event can pause, such as between two weekends, but not on its first or last day.
        var days = _calendar.GetDays(validity);
        var openDays = _calendar.GetDays(admissions);
        var closedDays = days.Intersect(_remainingDays).Except(openDays);
        if (closedDays.Any(day => day == days[0] || day == days[^1]))
        {
            return TicketFault.EntranceClosedOnDay;
        }

        var named = GetNamedDays(type?.Name ?? tickets.Type ?? "");
        var contradictsName = named switch
        {
            null => false,
            [] => !hasChosenDays && (days.Length > 1 || _calendar.Days.Length == 1),
            _ => hasChosenDays ? !days.Intersect(named).Any() : days.Except(named).Any(),
        };
        if (contradictsName)
        {
            return TicketFault.TypeNamedLikeDay;
        }

        // Without day tickets, the event may be for one visit on any day. Staff who open with that rule mean it.
        if (!_hasDayTickets && forecast.Now >= _calendar.Span.From)
        {
            return TicketFault.None;
        }

        // A type's own allowance is deliberate, as for a ticket for any one day.
        var isForEachDay = type?.Policy is null && (hasChosenDays || _calendar.Days.Length <= MaxFestivalDays);
        return isForEachDay && GetMaxEntries(tickets) < openDays.Length ? TicketFault.TooFewEntries : TicketFault.None;
    }

    private TicketFault FindInUndeclared(TicketClass tickets)
    {
        if (tickets.Type is null)
        {
            var hasOwnLimit = !EventDays.IsUnlimited(tickets.ValidUntil);
            return _hasDayTickets && !hasOwnLimit ? TicketFault.TypeMissing : TicketFault.None;
        }

        var isListed = _rules.Zones.Any(zone => zone.Types?.Contains(tickets.Type) is true);
        return !isListed && _rules.Types.Any(IsLimited) ? TicketFault.TypeUnknown : TicketFault.None;
    }

    private int? GetMaxEntries(TicketClass tickets) =>
        forecast.GetTerms(tickets.Type, _rules.Zones[0]) switch
        {
            { Objection: ScanAnswer.WrongType } => null,
            { Policy: EntryPolicy.Once } => 1,
            var terms => terms.Max,
        };

    /// <summary>Returns null if a name has no day, and no days if the event lacks its weekday.</summary>
    private DateOnly[]? GetNamedDays(string name)
    {
        if (!_namedDays.TryGetValue(name, out var days))
        {
            var found = DayNames.Find(name, _calendar.Days);
            days = found.Length > 0 || DayNames.HasWeekday(name) ? found : null;
            _namedDays.Add(name, days);
        }

        return days;
    }
}
