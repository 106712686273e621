namespace Actors.Tallying.Attendees;

/// <summary>The distinct visitors of one period: in all, by zone, by ticket type, and by both.</summary>
public sealed record VisitorCounts(IReadOnlyList<VisitorCount> Items)
{
    public static VisitorCounts None { get; } = new([]);

    /// <inheritdoc cref="VisitorCount"/>
    public VisitorCount Get(string? zone = null, string? type = null) =>
        Items.FirstOrDefault(item => item.Zone == zone && item.Type == type) ?? new(zone, type, 0, 0);

    internal static VisitorCounts Count(IEnumerable<(RegisterPerson Person, Arrival Arrival)> arrivals)
    {
        var people = new Dictionary<(string? Zone, string? Type), HashSet<RegisterPerson>>();
        foreach (var (person, arrival) in arrivals)
        {
            Add((null, null), person);
            Add((arrival.Zone, null), person);
            Add((null, arrival.Type), person);
            Add((arrival.Zone, arrival.Type), person);
        }

        var items = people.Select(pair => new VisitorCount(
            pair.Key.Zone,
            pair.Key.Type,
            pair.Value.Count,
            pair.Value.Count(person => person.IsUnidentified)
        ));
        return new([.. items]);

        void Add((string? Zone, string? Type) key, RegisterPerson person)
        {
            if (!people.TryGetValue(key, out var counted))
            {
                counted = [];
                people[key] = counted;
            }

            counted.Add(person);
        }
    }

    /// <summary>Returns these counts as corrected by a recount, after some arrivals were added and removed.</summary>
    /// <remarks>
    /// An arrival is at most one visitor. Any greater difference comes from retention or an erasure, and is ignored.
    /// </remarks>
    internal VisitorCounts Correct(VisitorCounts recount, long added, long removed)
    {
        var before = Items.ToDictionary(item => (item.Zone, item.Type));
        var after = recount.Items.ToDictionary(item => (item.Zone, item.Type));
        var items =
            from key in before.Keys.Union(after.Keys)
            let stored = before.GetValueOrDefault(key)
            let counted = after.GetValueOrDefault(key)
            select new VisitorCount(
                key.Zone,
                key.Type,
                Limit(stored?.Visitors ?? 0, counted?.Visitors ?? 0),
                Limit(stored?.Unidentified ?? 0, counted?.Unidentified ?? 0)
            );
        return new([.. items]);

        long Limit(long former, long current) => Math.Clamp(current, former - removed, former + added);
    }
}

/// <summary>The distinct visitors of one zone and ticket type.</summary>
/// <remarks>A null zone or type stands for all, and an empty type for the tickets that have none.</remarks>
public sealed record VisitorCount(string? Zone, string? Type, long Visitors, long Unidentified);
