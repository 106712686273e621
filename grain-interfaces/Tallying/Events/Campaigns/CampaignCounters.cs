namespace Actors.Tallying;

/// <summary>A campaign's occupancy counters, computed from its scan log.</summary>
/// <param name="Cursor">The position of the last scan log row that these counts include.</param>
/// <param name="Entries">
/// The number of check-ins in the main zone that were not undone. An attendee who is admitted twice counts twice.
/// </param>
/// <param name="Exits">The number of check-outs from the main zone, excluding those that were undone.</param>
/// <param name="Capacity">The capacity of the main zone, or null for no limit.</param>
/// <param name="Gates">The counts per gate, for at most 256 gates.</param>
/// <param name="Zones">The counts per zone, starting with the main zone.</param>
[GenerateSerializer, Immutable, Alias("actors.tallying.campaign-counters")]
public sealed record CampaignCounters(
    long Cursor,
    DateTimeOffset CountedAt,
    long Entries,
    long Exits,
    int? Capacity,
    ImmutableArray<GateCount> Gates,
    ZoneCount[] Zones
)
{
    /// <summary>The number of attendees in the main zone at <see cref="CountedAt"/>.</summary>
    public long Inside => Zones[0].GetInsideAt(CountedAt);

    /// <summary>Whether the campaign has a capacity and has reached it.</summary>
    public bool IsFull => Inside >= Capacity;

    /// <summary>Compares the displayed values, ignoring <see cref="Cursor"/> and <see cref="CountedAt"/>.</summary>
    public bool HasSameValues(CampaignCounters? other) =>
        other is not null
        && Entries == other.Entries
        && Exits == other.Exits
        && Capacity == other.Capacity
        && Gates.SequenceEqual(other.Gates)
        && Zones.Length == other.Zones.Length
        && Zones.Zip(other.Zones).All(pair => pair.First.HasSameValues(pair.Second));

    /// <summary>Returns these counters with the automatic check-outs up to a later time applied.</summary>
    public CampaignCounters WithCheckOutsUntil(DateTimeOffset now)
    {
        var hasCheckOuts = Zones.Any(zone => zone.Stays.Any(stay => stay.Until <= now));
        return hasCheckOuts && now > CountedAt ? this with { CountedAt = now } : this;
    }
}
