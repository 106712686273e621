namespace Actors.Tallying.Events;

/// <summary>Works out the entry rules of a moved event. All methods are pure functions.</summary>
public static class MovedRules
{
    public static EntryRules Create(EntryRulesHistory history, MoveEvent command)
    {
        var current = history.GetCurrent();
        var timeline = new EventTimeline(history, command.Schedule);
        var latest = timeline.Latest;
        var dayEnds = command.Zones ? MoveDayEnd(current.Zones[0]) : current.Zones[0].DayEnds;
        var moved = current with
        {
            Event = current.Event.HasSessions
                ? current.Event
                : command.Schedule with
                {
                    Venue = command.Venue ?? current.Event.Venue,
                    Description = current.Event.Description,
                },
            Zones = command.Zones ? [.. current.Zones.Select(MoveZone)] : current.Zones,
            Types = command.Types ? [.. current.Types.Select(MoveType)] : current.Types,
        };
        return command.Types ? moved with { Types = DayTypeNames.Update(current, moved) } : moved;

        Zone MoveZone(Zone zone) =>
            zone with
            {
                DayEnds = MoveDayEnd(zone),
                Windows = zone.Windows is []
                    ? []
                    : MoveDayLimits(MoveOpeningTimes(history, timeline, zone.Id), latest, dayEnds),
            };

        // An end of the day that staff have chosen stays.
        TimeOnly MoveDayEnd(Zone zone) =>
            zone.DayEnds == EventHours.UsualDayEnd || zone.DayEnds == EventHours.SuggestDayEnd(current.Event)
                ? EventHours.SuggestDayEnd(latest.Event)
                : zone.DayEnds;

        TicketType MoveType(TicketType type) =>
            type with
            {
                Windows = MoveDayLimits(
                    Move(timeline, MovedItem.Type, history.Versions, rules => rules.FindType(type.Id)?.Windows),
                    latest,
                    dayEnds
                ),
            };
    }

    /// <summary>Returns the revision that last changed the event's own dates or times, or null.</summary>
    public static int? FindLastMove(EntryRulesHistory history)
    {
        var current = history.GetCurrent().Event;

        // Sessions that were added and deleted again have not moved the event.
        var since = history
            .Versions.Reverse()
            .TakeWhile(rules => rules.Event.HasSessions || rules.Event.GetSchedule() == current.GetSchedule())
            .Count();
        var hadDates = history.Versions.SkipLast(since).Any(rules => rules.Event.StartDate is not null);
        return hadDates && !current.HasSessions ? (int)history.Revision - since + 1 : null;
    }

    /// <summary>Returns the opening times that a zone had before it was closed, on the event's current dates.</summary>
    public static TimeWindow[]? GetTimesForReopening(EntryRulesHistory history, string zoneId) =>
        MoveOpeningTimes(history, new EventTimeline(history), zoneId);

    /// <summary>Returns whether there are windows, but none of them on a day of the event.</summary>
    public static bool IsOutsideEvent(TimeWindow[]? windows, EntryRules rules) =>
        windows is { Length: > 0 } && rules.Event.StartDate is not null && !DayRange.IsOnEvent(windows, rules);

    /// <summary>Moves a time by as many days as the event's last day moves.</summary>
    public static DateTimeOffset MoveWithLastDay(DateTimeOffset time, EventDetails before, EventDetails after)
    {
        var days = (DayRange.Of(after)?.To.DayNumber - DayRange.Of(before)?.To.DayNumber) ?? 0;
        var local = TimeZones.Find(before.TimeZone).ToLocalTime(time);
        return TimeZones.Find(after.TimeZone).ToInstant(local.AddDays(days));
    }

    /// <summary>Keeps windows of whole days whole when the day ends at another time than in the rules.</summary>
    private static TimeWindow[]? MoveDayLimits(TimeWindow[]? windows, EntryRules rules, TimeOnly dayEnds)
    {
        var main = rules.Zones[0];
        if (windows is null || main.DayEnds == dayEnds)
        {
            return windows;
        }

        return Array.ConvertAll(windows, window =>
            MoveLimit(window.From) is { } start && MoveLimit(window.Until) is { } end
                ? new TimeWindow(start, end)
                : window
        );

        DateTimeOffset? MoveLimit(DateTimeOffset time)
        {
            if (EventDays.IsUnlimited(time))
            {
                return time;
            }

            var day = ZoneDays.GetDay(rules, main, time);
            return ZoneDays.GetPeriod(rules, main, day).From == time
                ? ZoneDays.GetPeriod(rules.Event, dayEnds, day).From
                : null;
        }
    }

    private static TimeWindow[]? MoveOpeningTimes(EntryRulesHistory history, EventTimeline timeline, string zoneId)
    {
        var whileOpen = history.Versions.Where(rules => rules.GetZone(zoneId).Windows is not []);
        return Move(timeline, MovedItem.Zone, [.. whileOpen], rules => rules.GetZone(zoneId).Windows);
    }

    private static TimeWindow[]? Move(
        EventTimeline timeline,
        MovedItem item,
        ImmutableArray<EntryRules> versions,
        Func<EntryRules, TimeWindow[]?> getWindows
    ) =>
        versions is [.., var last] && getWindows(last) is not null
            ? timeline.Move(
                item,
                [
                    .. versions.Select(rules => new DatedWindows(
                        rules.From,
                        MoveDayLimits(getWindows(rules), rules, timeline.Latest.Zones[0].DayEnds) ?? []
                    )),
                ]
            )
            : null;
}
