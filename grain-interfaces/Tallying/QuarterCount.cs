namespace Actors.Tallying;

/// <summary>The scan counts of a 15-minute interval.</summary>
/// <param name="Start">The start of the interval, in UTC.</param>
/// <param name="Seen">The number of entry scans, whatever their outcome.</param>
/// <param name="Entries">The check-ins in the interval, minus the check-ins undone in it.</param>
/// <param name="Exits">The check-outs in the interval, minus the check-outs undone in it.</param>
/// <param name="Refused">The number of rejected scans.</param>
[GenerateSerializer, Immutable, Alias("actors.tallying.quarter-count")]
public sealed record QuarterCount(DateTimeOffset Start, long Seen, long Entries, long Exits, long Refused);
