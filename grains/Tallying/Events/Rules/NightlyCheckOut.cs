namespace Actors.Tallying.Events;

/// <summary>The default of a zone's check-out at the end of the day.</summary>
public static class NightlyCheckOut
{
    /// <summary>
    /// Returns whether attendees come back on another day. An event that runs without a break is like one session,
    /// within which no default ends a stay. So is an event with one date, even if it ends the next morning.
    /// </summary>
    public static bool IsDefault(EntryRules rules) =>
        rules.Event.EndDate > rules.Event.StartDate
        && new EventCalendar(rules).HasSeveralDays
        && !new EventHours(rules).IsContinuous;

    /// <summary>Turns the check-out on where a change calls for it, unless the organiser chose otherwise.</summary>
    /// <remarks>A zone that already lacked it in an event of several days is left alone.</remarks>
    internal static EntryRules ApplyDefault(EntryRules before, EntryRules after)
    {
        if (after.Zones.All(zone => zone.CheckOut) || !IsDefault(after))
        {
            return after;
        }

        var wasDefault = IsDefault(before);
        return after with { Zones = [.. after.Zones.Select(zone => IsSettled(zone) ? zone : TurnOn(after, zone))] };

        bool IsSettled(Zone zone) =>
            zone.IsCheckOutChosen || (wasDefault && before.FindZone(zone.Id) is { CheckOut: false });
    }

    /// <summary>Turns the check-out off where the sessions' dates turned it on, and staff have left it so.</summary>
    internal static EntryRules UndoDefaultOfSessions(EntryRulesHistory history, EntryRules rules)
    {
        var changes = history
            .Versions.Zip(history.Versions.Skip(1), (before, after) => (Before: before, After: after))
            .Reverse()
            .TakeWhile(change => change.After.Event.HasSessions)
            .ToList();
        return rules with { Zones = [.. rules.Zones.Select(Undo)] };

        Zone Undo(Zone zone)
        {
            var (before, after) = changes.Find(change => !HasSameCheckOut(change.Before.FindZone(zone.Id), zone));
            var cameWithDates = before is not null && before.Event.GetSchedule() != after.Event.GetSchedule();
            return cameWithDates && before!.FindZone(zone.Id) is { CheckOut: false } former
                ? zone with
                {
                    CheckOut = false,
                    DayEnds = former.DayEnds,
                }
                : zone;
        }

        static bool HasSameCheckOut(Zone? former, Zone zone) =>
            former is not null && former.CheckOut == zone.CheckOut && former.DayEnds == zone.DayEnds;
    }

    public static Zone TurnOn(EntryRules rules, Zone zone) =>
        zone.CheckOut ? zone : zone with { CheckOut = true, DayEnds = ChooseDayEnd(rules, zone) };

    /// <summary>Keeps the zone's end of the day if other rules depend on it, unless it falls within the event's hours.</summary>
    private static TimeOnly ChooseDayEnd(EntryRules rules, Zone zone)
    {
        var isInUse =
            zone.DayEnds != TimeOnly.MinValue
            || zone.Policy is EntryPolicy.Daily or EntryPolicy.Weekly or EntryPolicy.Monthly
            || (zone.Id == Zone.MainId && rules.Types.Any(type => type.Windows is not null));
        var main = rules.Zones[0];
        var preferred = isInUse ? zone.DayEnds : main.DayEnds;
        return (isInUse || main.CheckOut) && !new EventHours(rules.Event, preferred).IsCutByDayEnd
            ? preferred
            : EventHours.SuggestDayEnd(rules.Event);
    }
}
