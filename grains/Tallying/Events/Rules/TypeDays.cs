namespace Actors.Tallying.Events;

/// <summary>Converts between the periods of ticket types and a choice of the event's days.</summary>
public sealed class TypeDays(EntryRules rules)
{
    private readonly EventCalendar _calendar = new(rules);

    public ImmutableArray<DateOnly> Days => _calendar.Days;

    public DateOnly[] GetCurrent(TicketType type) => type.Windows is null ? [.. Days] : _calendar.GetDays(type.Windows);

    /// <summary>Returns the days in the type's name, if any.</summary>
    public DateOnly[] GetNamed(TicketType type) => DayNames.Find(type.Name ?? type.Id, Days);

    /// <summary>Returns the days in the type's name, unless staff have chosen days that fit the name.</summary>
    public DateOnly[] Suggest(TicketType type)
    {
        var named = GetNamed(type);
        var current = GetCurrent(type);
        var isChosen = type.Windows is { } windows && current.Intersect(named).Any() && !_calendar.IsDisplaced(windows);
        return named.Length == 0 || isChosen ? current : named;
    }

    /// <summary>Gives a new type the days in its name, if the event already has day tickets.</summary>
    public TicketType Complete(TicketType type) =>
        Days.Length > 1 && rules.Types.Any(other => other.Windows is not null)
            ? Assign(type, Suggest(type), rules.Zones[0].DayEnds)
            : type;

    /// <summary>Makes a type valid on some days. On a day that it already has, it keeps its hours.</summary>
    /// <param name="dayEnds">When days will end in the main zone.</param>
    public TicketType Assign(TicketType type, IReadOnlyCollection<DateOnly> days, TimeOnly dayEnds)
    {
        var isUnchanged = GetCurrent(type).SequenceEqual(days.Order());

        // A type that is named like one day gets its days spelled out, which records that they are intended.
        if (isUnchanged && type.Windows is null && (GetNamed(type).Length == 0 || GetNamed(type).Length == days.Count))
        {
            return type;
        }

        var windows =
            isUnchanged && type.Windows is { } own && (days.Count == 0 || !_calendar.IsDisplaced(own))
                ? own
                : days.Order().SelectMany(day => GetWindows(type, day));
        return type with { Windows = [.. windows.Select(window => Align(window, dayEnds))] };
    }

    private IEnumerable<TimeWindow> GetWindows(TicketType type, DateOnly day) =>
        (type.Windows ?? [])
            .Where(window =>
                _calendar.GetDays([window]) is [var only] && only == day && !_calendar.IsDisplaced([window])
            )
            .DefaultIfEmpty(ZoneDays.GetPeriod(rules, rules.Zones[0], day));

    private TimeWindow Align(TimeWindow window, TimeOnly dayEnds) =>
        EventDays.FindDay(window, rules) is { } day ? ZoneDays.GetPeriod(rules.Event, dayEnds, day) : window;
}
