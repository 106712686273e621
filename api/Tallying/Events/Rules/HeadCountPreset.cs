namespace Actors.Api.Tallying.Events;

/// <summary>The zones for counting a group at each stop of a trip.</summary>
internal static class HeadCountPreset
{
    /// <summary>Returns whether every zone has a name and admits every ticket, as the preset's zones do.</summary>
    public static bool HasOnlyStops(EntryRules rules) =>
        rules.Zones.All(zone =>
            zone is { Name: not null, Policy: EntryPolicy.AfterExit, Types: null, RefuseWhenFull: false }
        );

    /// <summary>A main zone that has a name keeps it, or its scans would count for another stop.</summary>
    public static bool ReplacesMainZone(EntryRules rules) => rules.Zones[0].Name is null;

    /// <exception cref="ProblemException">There are no stops or too many, or a name is invalid.</exception>
    public static void ThrowIfInvalid(IReadOnlyList<string> stops)
    {
        if (stops.Count is 0 or > EntryRules.MaxZones || !GetDistinctNames(stops).All(TextRules.IsValidName))
        {
            throw ProblemException.ForField(
                "stops",
                Translatable(
                    "Enter 1 to {stops} stops, each with a name of at most {max} characters.",
                    EntryRules.MaxZones,
                    TextRules.MaxNameLength
                )
            );
        }
    }

    /// <summary>Gives each stop the zone of its name, or a new one. The first may take the main zone.</summary>
    public static EntryRulesChange CreateChange(EntryRules rules, IReadOnlyList<string> stops)
    {
        var names = GetDistinctNames(stops.Where(stop => !string.IsNullOrWhiteSpace(stop)));
        var known = rules.Zones.ToDictionary(zone => zone.Id, zone => zone.Name);
        var isMainFree = ReplacesMainZone(rules) && !names.Exists(name => HasName(rules.Zones[0], name));
        var zones = new List<Zone>();
        foreach (var name in names)
        {
            var zone = rules.Zones.FirstOrDefault(existing => HasName(existing, name));
            zone ??= zones.Count == 0 && isMainFree ? rules.Zones[0] : new Zone(NewRuleIds.CreateUnused(name, known));
            known[zone.Id] = name;
            zones.Add(
                zone with
                {
                    Name = name,
                    // A person who was checked out must be able to be counted again.
                    Policy = EntryPolicy.AfterExit,
                    Max = null,
                    WeekStarts = null,
                    Types = null,
                    HeadCount = zone.Id != Zone.MainId,
                }
            );
        }

        return new EntryRulesChange(Zones: [.. zones]);
    }

    private static bool HasName(Zone zone, string name) => RuleIds.AreSameName(zone.Name ?? zone.Id, name);

    /// <summary>A trip often ends where it began. The second count there needs its own zone: "School (2)".</summary>
    private static List<string> GetDistinctNames(IEnumerable<string> stops)
    {
        var names = new List<string>();
        foreach (var stop in stops.Take(EntryRules.MaxZones).Select(stop => stop.Trim()))
        {
            var name = stop;
            for (var visit = 2; names.Exists(earlier => RuleIds.AreSameName(earlier, name)); visit++)
            {
                name = $"{stop} ({visit})";
            }

            names.Add(name);
        }

        return names;
    }
}
