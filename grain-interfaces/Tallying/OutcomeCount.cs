namespace Actors.Tallying;

/// <summary>The number of scans that had a given outcome.</summary>
[GenerateSerializer, Immutable, Alias("actors.tallying.outcome-count")]
public sealed record OutcomeCount(ScanOutcome Outcome, long Count);
