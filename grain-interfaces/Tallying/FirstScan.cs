namespace Actors.Tallying;

/// <summary>The earliest entry scan of a visit. A visit lasts from check-in to check-out.</summary>
[GenerateSerializer, Immutable, Alias("actors.tallying.first-scan")]
public sealed record FirstScan(Guid EventId, Guid ReaderId, string ReaderName, DateTimeOffset Time);
