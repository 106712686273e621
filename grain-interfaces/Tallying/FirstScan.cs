namespace Actors.Tallying;

/// <summary>
/// The scan that counts as an attendee's check-in. If several entries were scanned before the check-out, this is the
/// earliest one.
/// </summary>
[GenerateSerializer, Immutable, Alias("actors.tallying.first-scan")]
public sealed record FirstScan(Guid EventId, Guid ReaderId, string ReaderName, DateTimeOffset Time);
