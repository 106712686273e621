namespace Actors.Tallying;

/// <summary>The certificate grain's response to a scan.</summary>
/// <param name="Position">
/// The scan's position in the scan log, or null if an earlier call had already stored the scan, or if
/// <see cref="Scan.IsOverAllowance"/> kept it out of the log.
/// </param>
/// <param name="Returning">Whether the scan admits an attendee who had entered the zone before.</param>
/// <param name="Stored">
/// The scan as it was stored, with its answer, zone, time and terms. Null if its ID belongs to another certificate.
/// </param>
/// <param name="Certificate">
/// The certificate's current state without its data, or null if it was not looked up or is not in this campaign.
/// </param>
/// <param name="Opened">The conflicts that the scan opened, or null if there are none.</param>
[GenerateSerializer, Immutable, Alias("actors.tallying.scan-answer")]
public sealed record ScanResponse(
    ScanDecision Decision,
    long? Position,
    bool Returning = false,
    Scan? Stored = null,
    ReaderCertificate? Certificate = null,
    EntryConflict[]? Opened = null
);
