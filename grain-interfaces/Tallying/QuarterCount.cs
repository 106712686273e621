namespace Actors.Tallying;

/// <summary>The scan counts of a 15-minute interval.</summary>
/// <param name="Start">The start of the interval, in UTC.</param>
/// <param name="Seen">The number of all entry scans, including duplicates and rejected ones.</param>
/// <param name="Entries">
/// The number of check-ins, minus the number of check-ins that were undone during the interval.
/// </param>
/// <param name="Exits">
/// The number of check-outs, minus the number of check-outs that were undone during the interval.
/// </param>
/// <param name="Refused">The number of rejected scans.</param>
[GenerateSerializer, Immutable, Alias("actors.tallying.quarter-count")]
public sealed record QuarterCount(DateTimeOffset Start, long Seen, long Entries, long Exits, long Refused);
