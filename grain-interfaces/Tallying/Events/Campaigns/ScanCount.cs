namespace Actors.Tallying;

/// <summary>The number of scans and undos that had the same answer and effect.</summary>
[GenerateSerializer, Immutable, Alias("actors.tallying.scan-count")]
public sealed record ScanCount(ScanSummary Summary, long Count);
