namespace Actors.Tallying.Privacy;

/// <summary>Gives the copy of an event its dates. Unlike in a move, everything shifts by the same days.</summary>
internal sealed class DateShift
{
    private readonly ScheduleChange _change;
    private readonly DateOnly? _startDate;
    private readonly int _days;

    /// <param name="rules">The rules to move. Without a first day, their earliest time window counts as such.</param>
    /// <param name="startDate">The new first day, or null to move nothing.</param>
    public DateShift(EntryRules rules, DateOnly? startDate)
    {
        _change = new ScheduleChange(rules, rules.Event);
        _startDate = startDate;
        var formerStart = rules.Event.StartDate
            ?? rules.GetWindows().Min(window => (DateOnly?)EventDays.GetDate(window.From, rules.Event));
        _days = (startDate?.DayNumber - formerStart?.DayNumber) ?? 0;
    }

    /// <summary>Returns the change that gives a new campaign the moved rules.</summary>
    public EntryRulesChange CreateChange(EntryRules rules)
    {
        var moved = rules with
        {
            Types = [.. rules.Types.Select(type => type with { Windows = Move(type.Windows) })],
            Event = rules.Event with
            {
                StartDate = _startDate ?? rules.Event.StartDate,
                EndDate = rules.Event.EndDate?.AddDays(_days),
            },
        };
        return new(
            Zones: [.. rules.Zones.Select(zone => zone with { Windows = Move(zone.Windows) })],
            Types: [.. DayTypeNames.Update(rules, moved)],
            Event: moved.Event
        );
    }

    public DateTimeOffset Move(DateTimeOffset time) => _change.AddDays(time, _days);

    public TimeWindow Move(TimeWindow window) => _change.AddDays(window, _days);

    public SessionSeries Move(SessionSeries series) =>
        SessionRules.CreateSeries(series.Rule.AddDays(_days), series.LastOriginal, series.Places);

    /// <param name="rule">The rule of the session's series before the move, or null.</param>
    public NewSession Move(EventSession session, RepeatRule? rule)
    {
        var times = Move(new TimeWindow(session.Start, session.End), rule);
        var original = session.OriginalStart is { } start
            ? Move(new TimeWindow(start, start + (session.End - session.Start)), rule)
            : null;
        return new(times, session.Places, original?.From, session.IsEdited);
    }

    /// <summary>A date whose hours the clocks have changed gets the typed ones back on its new day.</summary>
    private TimeWindow Move(TimeWindow window, RepeatRule? rule)
    {
        if (rule is not { SlotMinutes: null } || _days == 0)
        {
            return Move(window);
        }

        var zone = TimeZones.Find(rule.TimeZone);
        var (start, end) = rule.ToTypedTimes(window, zone);
        return zone.ToWindow(start.AddDays(_days), end.AddDays(_days));
    }

    private TimeWindow[]? Move(TimeWindow[]? windows) => windows?.Select(Move).ToArray();
}
