namespace Actors.Tallying;

/// <summary>The result of one uploaded scan.</summary>
/// <param name="Outcome">
/// The outcome. If it is <see cref="ScanOutcome.Unconfirmed"/>, the client must keep the scan and retry.
/// </param>
/// <param name="First">The scan that counts as the attendee's check-in, or null if there is none.</param>
/// <param name="Returning">Whether the scan readmits an attendee who had checked out.</param>
/// <param name="WrongDirection">
/// Whether the scan was rejected as an entry at an exit-only reader, or an exit at an entry-only reader.
/// </param>
[GenerateSerializer, Immutable, Alias("actors.tallying.scan-result")]
public sealed record ScanResult(
    Guid EventId,
    ScanOutcome Outcome,
    FirstScan? First,
    bool Returning = false,
    bool WrongDirection = false
);
