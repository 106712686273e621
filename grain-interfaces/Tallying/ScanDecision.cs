namespace Actors.Tallying;

/// <summary>The decision on a scan, as stored in the log.</summary>
/// <param name="Outcome">The outcome, which never changes once it is stored.</param>
/// <param name="First">The first scan of the visit, or null if there is none.</param>
/// <param name="Displaced">
/// The previous first scan, if this scan arrived later but has an earlier time and replaced it; otherwise null.
/// </param>
[GenerateSerializer, Immutable, Alias("actors.tallying.scan-decision")]
public sealed record ScanDecision(ScanOutcome Outcome, FirstScan? First, FirstScan? Displaced);
