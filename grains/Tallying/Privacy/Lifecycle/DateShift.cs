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

    private TimeWindow[]? Move(TimeWindow[]? windows) => windows?.Select(Move).ToArray();
}
