namespace Actors.Tallying.Events;

/// <summary>Applies a change to a campaign's entry rules. All methods are pure functions.</summary>
internal static class EntryRulesEditor
{
    /// <summary>
    /// The maximum number of zones, ticket types and time windows in all versions together. Old versions are needed
    /// only to judge offline scans that are uploaded late, so the oldest are dropped.
    /// </summary>
    private const int MaxHistorySize = 5_000;

    /// <summary>Changes the current rules. An event that loses its last session gets its own dates back.</summary>
    public static EntryRules Apply(EntryRulesHistory history, EntryRulesChange change)
    {
        var own = history.Versions.LastOrDefault(version => !version.Event.HasSessions);
        var current = history.GetCurrent();
        var changed = Apply(current, change, own?.Event.GetSchedule());
        var hasLostSessions = current.Event.HasSessions && !changed.Event.HasSessions;
        return hasLostSessions ? NightlyCheckOut.UndoDefaultOfSessions(history, changed) : changed;
    }

    /// <param name="ownSchedule">The dates that the event had before its sessions, or null if they are unknown.</param>
    public static EntryRules Apply(EntryRules rules, EntryRulesChange change, EventDetails? ownSchedule = null)
    {
        var zones = rules.Zones;
        foreach (var zone in change.Zones ?? [])
        {
            zones = Put(zones, zone, known => known.Id == zone.Id);
        }

        if (change.MainCapacity is { } capacity)
        {
            var main = zones[0];
            main =
                capacity == 0
                    ? main with
                    {
                        Capacity = null,
                        RefuseWhenFull = false,
                    }
                    : main with
                    {
                        Capacity = capacity,
                    };
            zones = zones.SetItem(0, main);
        }

        var types = rules.Types.RemoveAll(type => change.TypesToRemove?.Contains(type.Id) is true);
        var missing = (change.TypesToAdd ?? []).Where(type => rules.FindType(type.Id) is null);
        foreach (var type in missing.Concat(change.Types ?? []))
        {
            types = Put(types, type, known => known.Id == type.Id);
        }

        var changed = rules with
        {
            Event = ApplyToEvent(rules.Event, change, ownSchedule),
            Zones = zones,
            Types = types,
        };
        return NightlyCheckOut.ApplyDefault(rules, changed);
    }

    public static ChangeEntryRulesStatus CheckLimits(EntryRules rules) =>
        rules switch
        {
            { Zones.Length: > EntryRules.MaxZones } => ChangeEntryRulesStatus.TooManyZones,
            { Types.Length: > EntryRules.MaxTypes } => ChangeEntryRulesStatus.TooManyTypes,
            _ when CountWindows(rules) > EntryRules.MaxWindows => ChangeEntryRulesStatus.TooManyWindows,
            _ => ChangeEntryRulesStatus.Saved,
        };

    /// <summary>Compares two versions by value. Record equality would compare their arrays by reference.</summary>
    public static bool AreEqual(EntryRules first, EntryRules second) =>
        ColumnTypes.ToJson(first) == ColumnTypes.ToJson(second);

    /// <summary>Adds a version that takes effect now.</summary>
    public static EntryRulesHistory AddVersion(EntryRulesHistory history, EntryRules rules, DateTimeOffset now)
    {
        history = history.AsOf(now);

        // Keep the versions in order, even if the grain has moved to a silo whose clock is behind.
        var previous = history.GetCurrent().From;
        var versions = history.Versions.Add(rules with { From = now > previous ? now : previous });
        var size = versions.Sum(GetSize);
        while (size > MaxHistorySize && versions.Length > 2)
        {
            size -= GetSize(versions[0]);
            versions = versions.RemoveAt(0);
        }

        var highestLimit = Math.Max(history.HighestLimit, rules.GetHighestLimit());
        return new EntryRulesHistory(history.Revision + 1, versions, highestLimit);
    }

    private static EventDetails ApplyToEvent(EventDetails current, EntryRulesChange change, EventDetails? ownSchedule)
    {
        var stated = change.Event ?? current;
        var schedule = change.Sessions switch
        {
            { Times: { } span } => new EventDetails(
                current.TimeZone,
                EventDays.GetDate(span.From, current),
                EventDays.GetDate(span.Until.AddTicks(-1), current),
                HasSessions: true
            ),
            { Times: null } when current.HasSessions => ownSchedule ?? new EventDetails(current.TimeZone),
            _ => current.HasSessions ? current : stated.GetSchedule(),
        };
        return schedule with
        {
            Venue = stated.Venue,
            Description = stated.Description,
            IsCalledOff = current.IsCalledOff || change.CallOff,
        };
    }

    private static ImmutableArray<T> Put<T>(ImmutableArray<T> items, T item, Func<T, bool> isSame) =>
        items.Any(isSame) ? [.. items.Select(known => isSame(known) ? item : known)] : items.Add(item);

    private static int GetSize(EntryRules rules) => rules.Zones.Length + rules.Types.Length + CountWindows(rules);

    private static int CountWindows(EntryRules rules) =>
        rules.Zones.Sum(zone => zone.Windows?.Length ?? 0) + rules.Types.Sum(type => type.Windows?.Length ?? 0);
}
