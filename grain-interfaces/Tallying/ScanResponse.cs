namespace Actors.Tallying;

/// <summary>The certificate grain's response to a scan.</summary>
/// <param name="Place">
/// The scan's position in the scan log, or null if an earlier call had already stored the scan.
/// </param>
/// <param name="Returning">Whether the scan readmits an attendee who had checked out.</param>
/// <param name="WrongDirection">
/// Whether the scan was rejected as an entry at an exit-only reader, or an exit at an entry-only reader.
/// </param>
[GenerateSerializer, Immutable, Alias("actors.tallying.scan-answer")]
public sealed record ScanResponse(
    ScanDecision Decision,
    long? Place,
    bool Returning = false,
    bool WrongDirection = false
);
