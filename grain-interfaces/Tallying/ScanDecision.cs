namespace Actors.Tallying;

/// <summary>The certificate grain's decision on a scan, as stored in the scan log.</summary>
/// <param name="Outcome">The outcome, which never changes once it is stored.</param>
/// <param name="First">The first scan of the visit, or null if there is none.</param>
/// <param name="Displaced">
/// The previous first scan of the visit, if this scan replaced it. That happens when this scan was made earlier but
/// uploaded later. Otherwise null.
/// </param>
[GenerateSerializer, Immutable, Alias("actors.tallying.scan-decision")]
public sealed record ScanDecision(ScanOutcome Outcome, FirstScan? First, FirstScan? Displaced);
