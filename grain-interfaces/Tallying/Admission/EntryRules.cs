namespace Actors.Tallying;

/// <summary>One version of a campaign's entry rules.</summary>
/// <param name="From">When this version took effect.</param>
/// <param name="Zones">The zones, in order of creation. The first is the main zone.</param>
/// <param name="Types">The ticket types, in order of creation. A certificate may have a type that is not listed.</param>
[GenerateSerializer, Immutable, Alias("actors.tallying.entry-rules")]
public sealed record EntryRules(
    DateTimeOffset From,
    EventDetails Event,
    ImmutableArray<Zone> Zones,
    ImmutableArray<TicketType> Types
)
{
    public const int MaxZones = 32;
    public const int MaxTypes = 64;

    /// <summary>The maximum number of time windows in all zones and ticket types together.</summary>
    public const int MaxWindows = 1_000;

    /// <summary>Creates the rules of a campaign in which staff have not set any.</summary>
    public static EntryRules CreateDefault(string timeZone) =>
        new(DateTimeOffset.UnixEpoch, new EventDetails(timeZone), [new Zone(Zone.MainId)], []);

    public Zone? FindZone(string id) => Zones.FirstOrDefault(zone => zone.Id == id);

    /// <summary>Returns a zone. One that did not exist in this version has the default rules.</summary>
    public Zone GetZone(string id) => FindZone(id) ?? new Zone(id);

    /// <summary>Returns a zone as it applies to a ticket, whose type and top-ups count only in the main zone.</summary>
    public Zone GetZoneFor(string id, TicketTerms ticket)
    {
        var zone = GetZone(id);
        if (id != Zone.MainId)
        {
            return zone;
        }

        if (FindType(ticket.Type) is { Policy: { } policy } type)
        {
            zone = zone with { Policy = policy, Max = type.Max, WeekStarts = type.WeekStarts };
        }

        return ticket.ExtraEntries == 0 ? zone : zone with { Max = zone.Max + ticket.ExtraEntries };
    }

    /// <summary>Returns the highest number of entries that a zone or a ticket type allows, and at least 1.</summary>
    public int GetHighestLimit() => Zones.Select(zone => zone.Max).Concat(Types.Select(type => type.Max)).Max() ?? 1;

    public TicketType? FindType(string? id) => id is null ? null : Types.FirstOrDefault(type => type.Id == id);

    /// <summary>Returns the time windows of all zones and ticket types.</summary>
    public IEnumerable<TimeWindow> GetWindows() =>
        Zones.SelectMany(zone => zone.Windows ?? []).Concat(Types.SelectMany(type => type.Windows ?? []));
}
