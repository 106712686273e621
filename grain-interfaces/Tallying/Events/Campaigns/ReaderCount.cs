namespace Actors.Tallying;

/// <summary>The scan counts of one reader.</summary>
/// <param name="Seen">The number of all entry scans, including duplicates and rejected ones.</param>
/// <param name="First">The number of scans that checked an attendee in.</param>
[GenerateSerializer, Immutable, Alias("actors.tallying.reader-count")]
public sealed record ReaderCount(
    Guid ReaderId,
    string ReaderName,
    long Seen,
    long First,
    DateTimeOffset LastReceivedAt
);
