namespace Actors.Tallying;

/// <summary>The counts of one zone.</summary>
/// <param name="Entries">The number of admitted entries that were not undone, including conflicts.</param>
/// <param name="Exits">The number of check-outs that were not undone. Automatic check-outs are not included.</param>
/// <param name="Capacity">The number of places, or null for no limit.</param>
/// <param name="Stays">The attendees inside, by the time of their automatic check-out.</param>
[GenerateSerializer, Immutable, Alias("actors.tallying.zone-count")]
public sealed record ZoneCount(string Zone, long Entries, long Exits, int? Capacity, ImmutableArray<InsideCount> Stays)
{
    /// <summary>Returns the number of attendees who are inside at a time, if no further scans are made.</summary>
    public long GetInsideAt(DateTimeOffset time) =>
        Stays.Where(stay => stay.Until is null || time < stay.Until).Sum(stay => stay.Count);

    public bool HasSameValues(ZoneCount other) =>
        Zone == other.Zone
        && Entries == other.Entries
        && Exits == other.Exits
        && Capacity == other.Capacity
        && Stays.SequenceEqual(other.Stays);
}
