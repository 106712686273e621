namespace Actors.Tallying.Events;

/// <summary>
/// When the holder of one ticket is expected: at its session, or else at the event's times, narrowed to its validity.
/// </summary>
/// <remarks>This is what tickets and calendars show. <see cref="TicketValidity"/> is what the door enforces.</remarks>
public sealed class TicketTimes
{
    /// <summary>A description of more periods or sessions leaves some out.</summary>
    public const int MaxListedPeriods = 4;

    private readonly EntryRules _rules;
    private readonly EventHours _hours;
    private readonly TimeWindow? _session;

    public TicketTimes(TicketValidity validity)
    {
        _rules = validity.Rules;
        _hours = new EventHours(_rules);
        _session = validity.Session;
        var isOfType = validity.Type?.Windows is not null;
        Periods = _session is not null
            ? [CreateTimedPeriod(_session.From, _session.Until)]
            : [.. validity.GetWindows().Select(window => GetPeriod(window, isOfType)).OfType<TicketPeriod>()];
    }

    /// <summary>The periods in order. There are none if the ticket is never valid, or if no dates are known.</summary>
    public ImmutableArray<TicketPeriod> Periods { get; }

    /// <summary>Whether any period has a time of day.</summary>
    public bool HasTimes => Periods.Any(period => period.Start is not null);

    /// <summary>A hash of the periods and the place. It is stored, so keep the format.</summary>
    public string Fingerprint
    {
        get
        {
            var bounds = Periods.Select(period =>
                string.Create(
                    CultureInfo.InvariantCulture,
                    $"{period.FirstDay:O},{period.LastDay:O},{period.Start?.UtcTicks},{period.End?.UtcTicks}"
                )
            );
            var text = string.Join(';', bounds) + _rules.Event.Venue;
            return TextHash.ToHex(text, bytes: 8);
        }
    }

    /// <summary>Returns the times of a ticket, given the ID of its type and its own validity.</summary>
    public static TicketTimes For(EntryRules rules, string? type, DateTimeOffset? start, DateTimeOffset? end) =>
        new(new TicketValidity(rules, rules.FindType(type), start, end));

    /// <summary>Returns a text such as "16 March 2027, 19:30–22:00 (Europe/Paris)", or an empty string.</summary>
    public string Describe(Language language)
    {
        if (_session is not null)
        {
            return DescribeSessions(language, [_session], _rules.Event);
        }

        var texts = Periods.Select(period => EventDateTexts.FormatPeriod(language, period, _rules.Event)).ToList();
        var text = Join(texts);
        return HasTimes ? $"{text} ({language.Isolate(_rules.Event.TimeZone)})" : text;
    }

    /// <summary>Names sessions, followed by their time zone.</summary>
    public static string DescribeSessions(Language language, IEnumerable<TimeWindow> sessions, EventDetails details)
    {
        var names = sessions.Select(session => SessionTexts.FormatName(language, session, details)).ToList();
        return $"{Join(names)} ({language.Isolate(details.TimeZone)})";
    }

    private static string Join(List<string> texts) =>
        string.Join(" · ", texts.Count > MaxListedPeriods ? [texts[0], texts[1], "…", texts[^1]] : texts);

    private TicketPeriod? GetPeriod(TimeWindow window, bool isOfType)
    {
        var whole = _hours.GetPeriod();
        var hasStart = !EventDays.IsUnlimited(window.From);
        var hasEnd = !EventDays.IsUnlimited(window.Until);
        if (whole is null && !(hasStart && hasEnd))
        {
            return null;
        }

        var first = hasStart ? EventDays.FindDayStartingAt(window.From, _rules) : whole?.FirstDay;
        var last = hasEnd ? EventDays.FindDayStartingAt(window.Until, _rules)?.AddDays(-1) : whole?.LastDay;

        // A type can add days on purpose, such as for the crew. Any other margin only lets attendees in early.
        var addsDays = isOfType && (first < whole?.FirstDay || last > whole?.LastDay);
        if (whole is not null && !addsDays && Covers(window, _hours.GetWindow(whole)))
        {
            return whole;
        }

        if (first <= last)
        {
            return _hours.GetPeriod(first.Value, last.Value);
        }

        var start = hasStart ? window.From : _hours.GetWindow(whole!).From;
        var end = hasEnd ? window.Until : _hours.GetWindow(whole!).Until;
        return start < end ? CreateTimedPeriod(start, end) : null;
    }

    private static bool Covers(TimeWindow outer, TimeWindow inner) =>
        outer.From <= inner.From && inner.Until <= outer.Until;

    private TicketPeriod CreateTimedPeriod(DateTimeOffset start, DateTimeOffset end)
    {
        var first = EventDays.GetDate(start, _rules.Event);
        var last = EventDays.GetDate(end.AddTicks(-1), _rules.Event);
        var endsAtNight = last > first && end <= ZoneDays.GetPeriod(_rules.Event, EventHours.NightEnds, last).From;
        return new(first, endsAtNight ? last.AddDays(-1) : last, start, end);
    }
}
