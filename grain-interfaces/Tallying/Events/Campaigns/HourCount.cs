namespace Actors.Tallying;

/// <summary>The scan counts of one hour.</summary>
/// <param name="Start">The start of the hour, in UTC.</param>
/// <param name="Seen">The number of all entry scans, including duplicates and rejected ones.</param>
/// <param name="First">The number of scans that checked an attendee in.</param>
[GenerateSerializer, Immutable, Alias("actors.tallying.hour-count")]
public sealed record HourCount(DateTimeOffset Start, long Seen, long First);
