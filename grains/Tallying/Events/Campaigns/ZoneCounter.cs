namespace Actors.Tallying.Events;

/// <summary>Sums the count changes of a campaign's zones.</summary>
/// <remarks>
/// Attendees inside are summed by the time of their automatic check-out. Reading skips the times that have passed, so a
/// check-out needs neither a timer nor a log row.
/// </remarks>
internal sealed class ZoneCounter(IEnumerable<ZoneCount> stored)
{
    private readonly Dictionary<string, ZoneCount> _zones = stored.ToDictionary(
        count => count.Zone,
        StringComparer.Ordinal
    );

    public IEnumerable<ZoneCount> All => _zones.Values;

    public ZoneCount Get(string zone) =>
        _zones.GetValueOrDefault(zone) ?? new ZoneCount(zone, 0, 0, Capacity: null, []);

    /// <param name="receivedAt">When the event was received. Attendees who were checked out by then are forgotten.</param>
    public void Add(CountChange change, DateTimeOffset receivedAt)
    {
        var count = Get(change.Zone);
        var stays = CountChanges.Add(count.Stays, change.Inside);
        _zones[change.Zone] = count with
        {
            Entries = count.Entries + change.Entries,
            Exits = count.Exits + change.Exits,
            Stays = stays.RemoveAll(stay => stay.Until < receivedAt),
        };
    }

    /// <summary>Returns the counts of each zone in the rules, without the attendees who have been checked out.</summary>
    /// <param name="campaignCapacity">The campaign's capacity, which applies if the main zone has none.</param>
    public ZoneCount[] GetCurrent(EntryRules rules, int? campaignCapacity, DateTimeOffset now) =>
        [
            .. rules.Zones.Select(zone =>
                Get(zone.Id) with
                {
                    Capacity = zone.Capacity ?? (zone.Id == Zone.MainId ? campaignCapacity : null),
                    Stays = [.. Get(zone.Id).Stays.Where(stay => !(stay.Until <= now)).OrderBy(stay => stay.Until)],
                }
            ),
        ];
}
