namespace Actors.Tallying;

/// <summary>Moves an event by whole days. Times of day stay the same in its time zone, even if the offset changes.</summary>
internal sealed class DateShift
{
    private const int MinYear = 1970;
    private const int MaxYear = 2999;

    private readonly TimeZoneInfo _timeZone;
    private readonly DateOnly? _startDate;
    private readonly int _days;

    /// <param name="rules">The rules to move. Without a first day, their earliest time window counts as such.</param>
    /// <param name="startDate">The new first day, or null to move nothing.</param>
    public DateShift(EntryRules rules, DateOnly? startDate)
    {
        _timeZone = TimeZones.Find(rules.Event.TimeZone);
        _startDate = startDate;
        var formerStart = rules.Event.StartDate ?? rules.GetWindows().Min(window => (DateOnly?)GetDate(window.From));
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

    /// <summary>Moves a time. One that is extreme enough to mean "no limit" stays as it is.</summary>
    public DateTimeOffset Move(DateTimeOffset time)
    {
        if (_days == 0 || time.Year is < MinYear or > MaxYear)
        {
            return time;
        }

        var timeOfDay = TimeOnly.FromTimeSpan(TimeZoneInfo.ConvertTime(time, _timeZone).TimeOfDay);
        return DayEnds.ToInstant(GetDate(time).AddDays(_days), timeOfDay, _timeZone);
    }

    private TimeWindow[]? Move(TimeWindow[]? windows) =>
        windows?.Select(window => new TimeWindow(Move(window.From), Move(window.Until))).ToArray();

    private DateOnly GetDate(DateTimeOffset time) =>
        DateOnly.FromDateTime(TimeZoneInfo.ConvertTime(time, _timeZone).DateTime);
}
