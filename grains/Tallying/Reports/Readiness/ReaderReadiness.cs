namespace Actors.Tallying.Reports;

/// <summary>Reports what the readers of a zone cannot do although its rules need it.</summary>
internal sealed class ReaderReadiness(
    AdmissionForecast forecast,
    Zone zone,
    IEnumerable<ReaderFacts> readers,
    Language language
)
{
    private readonly string _name = AdmissionTexts.GetZoneName(language, forecast.Rules, zone.Id);
    private readonly EventCalendar _calendar = forecast.Calendar;
    private readonly List<ReaderFacts> _readers =
    [
        .. readers.Where(reader => reader.Zones.Contains(zone.Id) && reader.Validity.Until > forecast.Now),
    ];
    private readonly TimeWindow[] _openingTimes =
    [
        .. (zone.Windows ?? [Entitlements.Always]).Where(window => window.Until > forecast.Now),
    ];

    private IEnumerable<ReaderFacts> Entrances =>
        _readers.Where(reader => reader.Tally && reader.Direction != ReaderDirection.Exit);

    private Remedy AddReader => new(language.L("Add a scanner"), $"readers?new=true&zone={zone.Id}");

    public IEnumerable<ReadinessFinding> Check()
    {
        ReadinessFinding?[] findings =
            _openingTimes.Length == 0
                ? [CheckClosed()]
                : [CheckEntrance() ?? CheckValidity() ?? CheckExit(), CheckOpened()];
        return findings.OfType<ReadinessFinding>().Select(finding => finding with { Zone = zone.Id });
    }

    /// <summary>At a short event, a room whose opening times are over has simply finished.</summary>
    private ReadinessFinding? CheckClosed() =>
        Entrances.Any(reader => reader.Zones.Count == 1) && (zone.Windows is [] || _calendar.IsOngoing)
            ? new(
                "zone_closed",
                language.L("The scanners of “{zone}” refuse every ticket.", _name),
                language.L("The zone is closed. If you no longer need it, close the scanners that have no other zone."),
                Remedy.EditZone(language, zone)
            )
            : null;

    private ReadinessFinding? CheckEntrance()
    {
        if (_readers.Count == 0)
        {
            return new(
                "zone_without_reader",
                language.L("“{zone}” has no scanner.", _name),
                language.L("Closed and expired scanners do not count."),
                AddReader
            );
        }

        if (Entrances.Any())
        {
            return null;
        }

        var message = language.L("No scanner can check attendees in at “{zone}”.", _name);
        return _readers.Exists(reader => !reader.Tally)
            ? new(
                "readers_not_tallying",
                message,
                language.L("A scanner that only verifies tickets records nothing, so it also accepts copies."),
                AddReader
            )
            : new("readers_exit_only", message, language.L("Its scanners are used only for check-out."), AddReader);
    }

    private ReadinessFinding? CheckValidity()
    {
        if (FindUnstaffedDay() is { } day)
        {
            return new(
                "readers_not_valid",
                language.L("“{zone}” has no valid scanner on {day}.", _name, language.FormatLongDate(day)),
                language.L("Its scanners expire too early or become valid too late."),
                AddReader
            );
        }

        return _readers.Find(reader => !_calendar.Overlaps(reader.Validity)) is { } useless
            ? new(
                "reader_outside_event",
                language.L("The scanner “{name}” is not valid during the event.", useless.Name),
                language.L("Close it, and add another one for its phone."),
                Show(useless)
            )
            : null;
    }

    private DateOnly? FindUnstaffedDay()
    {
        var staffed = Entitlements.Intersect(_openingTimes, [.. Entrances.Select(reader => reader.Validity)]).ToList();
        if (_calendar.IsOngoing)
        {
            var next = new[] { forecast.Now, _calendar.Span.From, _openingTimes[0].From }.Max();
            var isStaffed = staffed.Exists(window => window.From < next.AddDays(1) && next < window.Until);
            return isStaffed ? null : EventDays.GetDate(next, forecast.Rules.Event);
        }

        var needed = _calendar.GetDays(forecast.Tickets.SelectMany(tickets => forecast.GetAdmissions(tickets, zone)));
        var open = _calendar.GetDays(_openingTimes).Intersect(_calendar.GetRemainingDays(forecast.Now));
        return open.Intersect(needed).Except(_calendar.GetDays(staffed)).Cast<DateOnly?>().FirstOrDefault();
    }

    private ReadinessFinding? CheckExit()
    {
        if (_readers.Exists(reader => reader.Tally && reader.Direction != ReaderDirection.Entry))
        {
            return null;
        }

        var message = language.L("No scanner can check attendees out of “{zone}”.", _name);
        var remedy = new Remedy(language.L("Allow check-out"), "readers", RemedyForm.CheckOut, zone.Id);
        var admitted = forecast.Tickets.Where(tickets => forecast.GetAdmissions(tickets, zone).Length > 0).ToList();
        var returning = TicketSelection.Of(
            admitted.Where(tickets => forecast.GetTerms(tickets.Type, zone).Policy == EntryPolicy.AfterExit)
        );
        if (returning.Count > 0)
        {
            var reason = language.L(
                "Attendees who leave cannot return. If that is intended, allow only one entry or one a day in the zone."
            );
            return new("reentry_needs_check_out", message, reason, remedy) { Tickets = returning };
        }

        // The seats of a single session are not given away again.
        var isOneSession = zone.Policy == EntryPolicy.Once && _calendar.GetDays(_openingTimes).Length == 1;

        // A ticket for a session is checked out when that ends.
        var staying = admitted.Where(tickets => !tickets.IsForSession).Sum(tickets => tickets.Count);
        return zone.RefuseWhenFull && !isOneSession && staying > zone.Capacity
            ? new(
                "capacity_needs_check_out",
                message,
                language.L("Once the zone is full, it stays full even if attendees leave."),
                remedy
            )
            : null;
    }

    /// <summary>Once the zone is scanning for the event, a reader that is still unopened is a spare.</summary>
    private ReadinessFinding? CheckOpened()
    {
        var isScanning = _calendar.Span.From <= forecast.Now && _readers.Exists(reader => reader.HasScanned);
        var unopened = _readers.FindAll(reader =>
            reader is { Tally: true, WasOpened: false } && reader.Validity.Contains(forecast.Now)
        );
        if (isScanning || unopened.Count == 0)
        {
            return null;
        }

        return new(
            "readers_never_opened",
            language.N(
                "{count} scanner has never been opened: {names}.",
                "{count} scanners have never been opened: {names}.",
                unopened.Count,
                NameList.Join(unopened.Select(reader => reader.Name))
            ),
            language.L("A phone can scan offline only after it has opened its link."),
            Show(unopened[0])
        );
    }

    private Remedy Show(ReaderFacts reader) => new(language.L("Show the scanner"), $"readers?reader={reader.Id}");
}
