namespace Actors.Tallying;

/// <summary>The certificate grain's decision on a scan, as stored in the scan log.</summary>
/// <param name="Effect">What the event changed when it was received.</param>
/// <param name="First">The scan that counts as the attendee's check-in, or null if there is none.</param>
/// <param name="Displaced">
/// The previous check-in scan, if the new scan took its place. Otherwise null. This happens when the new scan was made
/// earlier but uploaded later.
/// </param>
[GenerateSerializer, Immutable, Alias("actors.tallying.scan-decision")]
public sealed record ScanDecision(ScanEffect Effect, FirstScan? First = null, FirstScan? Displaced = null);
