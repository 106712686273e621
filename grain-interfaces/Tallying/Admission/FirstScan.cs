namespace Actors.Tallying;

/// <summary>
/// Identifies an entry scan. It usually describes a visit's first scan: the earliest entry, which counts as the
/// attendee's check-in.
/// </summary>
[GenerateSerializer, Immutable, Alias("actors.tallying.first-scan")]
public sealed record FirstScan(Guid EventId, Guid ReaderId, string ReaderName, DateTimeOffset Time);
