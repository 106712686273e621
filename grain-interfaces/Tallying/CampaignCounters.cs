namespace Actors.Tallying;

/// <summary>A campaign's occupancy counters, computed from its scan log.</summary>
/// <param name="Cursor">The position of the last scan log row that these counts include.</param>
/// <param name="Entries">
/// The number of check-ins that were not undone. An attendee who leaves and returns counts again.
/// </param>
/// <param name="Exits">The number of check-outs, excluding those that were undone.</param>
/// <param name="Capacity">The maximum number of attendees inside, or null for no limit.</param>
/// <param name="Gates">The counts per gate, for at most 256 gates.</param>
[GenerateSerializer, Immutable, Alias("actors.tallying.campaign-counters")]
public sealed record CampaignCounters(
    long Cursor,
    DateTimeOffset CountedAt,
    long Entries,
    long Exits,
    int? Capacity,
    ImmutableArray<GateCount> Gates
)
{
    public long Inside => Entries - Exits;

    /// <summary>Whether the campaign has a capacity and has reached it.</summary>
    public bool IsFull => Inside >= Capacity;

    /// <summary>Compares the displayed values, ignoring <see cref="Cursor"/> and <see cref="CountedAt"/>.</summary>
    public bool HasSameValues(CampaignCounters? other) =>
        other is not null
        && Entries == other.Entries
        && Exits == other.Exits
        && Capacity == other.Capacity
        && Gates.SequenceEqual(other.Gates);
}
