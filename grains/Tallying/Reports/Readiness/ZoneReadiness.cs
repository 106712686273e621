namespace Actors.Tallying.Reports;

/// <summary>Reports the rules of a zone that do not suit the event or its tickets.</summary>
internal sealed class ZoneReadiness(AdmissionForecast forecast, Zone zone, Language language)
{
    private readonly string _name = AdmissionTexts.GetZoneName(language, forecast.Rules, zone.Id);
    private readonly RuleSentences _sentences = new(forecast.Rules, language);
    private readonly EventCalendar _calendar = forecast.Calendar;

    public IEnumerable<ReadinessFinding> Check()
    {
        // A zone cannot be deleted, so closing it is the way to give it up.
        if (zone.Windows is [] || forecast.Tickets.Count == 0)
        {
            return [];
        }

        ReadinessFinding?[] findings =
            zone.Id == Zone.MainId ? [CheckEmptyDay(), CheckNextDay(), CheckCapacity()] : [CheckRoom(), CheckNextDay()];
        return findings.Append(CheckDayEnd()).Append(CheckOvernightStay()).OfType<ReadinessFinding>();
    }

    private ReadinessFinding? CheckDayEnd() =>
        (zone.CheckOut || zone.Policy == EntryPolicy.Daily)
        && new EventHours(forecast.Rules.Event, zone.DayEnds).IsCutByDayEnd
            ? Create(
                "day_ends_during_event",
                language.L(
                    "The day ends at {time} in “{zone}”, while the event is running.",
                    language.FormatTime(zone.DayEnds),
                    _name
                ),
                language.L("Let the day end outside the event’s hours, and then check the days of the ticket types.")
            )
            : null;

    private ReadinessFinding? CheckOvernightStay() =>
        zone is { CheckOut: true, IsCheckOutChosen: false }
        && new EventHours(forecast.Rules.Event, zone.DayEnds).IsNightCutByDayEnd
            ? Create(
                "check_out_during_night",
                language.L(
                    "Everybody in “{zone}” is checked out at {time}, while the event runs through the night.",
                    _name,
                    language.FormatTime(zone.DayEnds)
                ),
                language.L("If attendees stay overnight, choose a time when the zone is empty.")
            )
            : null;

    private ReadinessFinding? CheckRoom()
    {
        var valid = forecast.Tickets.Where(tickets => forecast.GetValidity(tickets).Any(_calendar.Overlaps)).ToList();
        var refused = valid.FindAll(tickets => forecast.GetAdmissions(tickets, zone).Length == 0);
        if (valid.Count > 0 && refused.Count == valid.Count)
        {
            var rules = $"{_sentences.DescribeAllowedTypes(zone)} {_sentences.DescribeOpeningTimes(zone)}";
            return Create("zone_admits_no_ticket", language.L("None of the tickets can enter “{zone}”.", _name), rules);
        }

        var listed = TicketSelection.Of(
            refused.Where(tickets => tickets.Type is { } type && zone.Types?.Contains(type) is true)
        );
        if (listed.Count > 0)
        {
            var message = language.N(
                "{count} ticket for “{zone}” is not valid while it is open.",
                "{count} tickets for “{zone}” are not valid while it is open.",
                listed.Count,
                _name
            );
            return Create("zone_never_open", message, _sentences.DescribeOpeningTimes(zone), listed);
        }

        return zone.Windows is { } windows && _calendar.IsDisplaced(windows)
            ? Create(
                "zone_outside_event",
                language.L("“{zone}” opens on days outside the event.", _name),
                _sentences.DescribeOpeningTimes(zone)
            )
            : null;
    }

    /// <summary>Finds a day that was added to the event, but to none of the types that lasted for all of it.</summary>
    private ReadinessFinding? CheckEmptyDay()
    {
        var hasPass = forecast.Rules.Types.Any(type => _calendar.GetDays(type.Windows ?? []).Length > 1);
        if (!hasPass || forecast.Tickets.Any(tickets => forecast.Rules.FindType(tickets.Type) is null))
        {
            return null;
        }

        TimeWindow[] windows = [.. forecast.Rules.Types.SelectMany(type => type.Windows ?? [Entitlements.Always])];
        var covered = _calendar.GetDays(windows);
        var empty = _calendar
            .GetRemainingDays(forecast.Now)
            .Intersect([_calendar.Days[0], _calendar.Days[^1]])
            .Except(covered)
            .ToList();

        // Types that lie beside the event have their own finding.
        if (empty.Count == 0 || windows.Any(window => _calendar.IsDisplaced([window])))
        {
            return null;
        }

        return new(
            "day_without_tickets",
            language.L("No ticket can enter on {day}.", language.FormatLongDate(empty[0])),
            language.L("None of the ticket types includes this day."),
            new(language.L("Choose their days"), Remedy.RulesPage, RemedyForm.TypeDays)
        );
    }

    private ReadinessFinding? CheckNextDay()
    {
        if (zone.CheckOut || !NightlyCheckOut.IsDefault(forecast.Rules))
        {
            return null;
        }

        var returning = TicketSelection.Of(
            forecast.Tickets.Where(tickets =>
                forecast.GetTerms(tickets.Type, zone).Policy == EntryPolicy.AfterExit
                && !tickets.IsForSession
                && LastsSeveralDays(tickets)
            )
        );
        if (returning.Count == 0)
        {
            return null;
        }

        return Create(
            "no_nightly_check_out",
            language.N(
                "{count} ticket can be refused the next day at “{zone}”.",
                "{count} tickets can be refused the next day at “{zone}”.",
                returning.Count,
                _name
            ),
            language.L(
                "Attendees who leave without a scan stay checked in. Check everybody out at the end of each day."
            ),
            returning
        );
    }

    private bool LastsSeveralDays(TicketClass tickets)
    {
        var admissions = forecast.GetAdmissions(tickets, zone);
        return _calendar.IsOngoing
            ? admissions.Length > 0 && admissions[^1].Until - admissions[0].From > TimeSpan.FromHours(25)
            : _calendar.GetDays(admissions).Length > 1;
    }

    /// <summary>Rooms, series and long events normally have more tickets than places, so they are not checked.</summary>
    private ReadinessFinding? CheckCapacity()
    {
        if (
            zone is not { RefuseWhenFull: true, Capacity: { } capacity }
            || forecast.Rules.Event.HasSessions
            || _calendar.Days.Length is 0 or > TicketFaults.MaxFestivalDays
        )
        {
            return null;
        }

        var peak = FindBusiestTime();
        var crowd = TicketSelection.Of(
            forecast.Tickets.Where(tickets =>
                forecast.GetAdmissions(tickets, zone).Any(window => window.Contains(peak))
            )
        );
        if (crowd.Count <= capacity)
        {
            return null;
        }

        return Create(
            "capacity_too_low",
            language.N(
                "{count} ticket is valid at the same time.",
                "{count} tickets are valid at the same time.",
                crowd.Count
            ),
            language.N(
                "Entry is refused when {count} attendee is inside.",
                "Entry is refused when {count} attendees are inside.",
                capacity
            ),
            crowd
        );
    }

    private DateTimeOffset FindBusiestTime()
    {
        var changes = new List<(DateTimeOffset Time, int Count)>();
        foreach (var tickets in forecast.Tickets)
        {
            foreach (var window in forecast.GetAdmissions(tickets, zone).Where(window => window.Until > forecast.Now))
            {
                changes.Add((window.From, tickets.Count));
                changes.Add((window.Until, -tickets.Count));
            }
        }

        var peak = (Time: forecast.Now, Count: 0);
        var valid = 0;
        foreach (var (time, count) in changes.Order())
        {
            valid += count;
            if (valid > peak.Count)
            {
                peak = (time, valid);
            }
        }

        return peak.Time;
    }

    private ReadinessFinding Create(string code, string message, string reason, TicketSelection? tickets = null) =>
        new(code, message, reason, Remedy.EditZone(language, zone)) { Zone = zone.Id, Tickets = tickets };
}
