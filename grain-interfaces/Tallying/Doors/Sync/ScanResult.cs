namespace Actors.Tallying;

/// <summary>The result of one uploaded scan.</summary>
/// <param name="Summary">
/// The scan's answer and effect. Null if the certificate grain failed or timed out: the client must then keep the scan
/// and retry.
/// </param>
/// <param name="First">The scan that counts as the attendee's check-in, or null if there is none.</param>
/// <param name="Returning">Whether the scan admits an attendee who had entered the zone before.</param>
/// <param name="Stored">
/// The scan as it was stored, with its answer, zone, time and terms. Null if it is unconfirmed, if its ID belongs to
/// another certificate, or if it was sent again after a recovery and needed no write.
/// </param>
/// <param name="Certificate">
/// The certificate's current state without its data, or null if it was not looked up or is not in this campaign.
/// </param>
/// <param name="BarcodeOwner">For a scan of a known barcode, its certificate. The API process sets it.</param>
/// <param name="IsQrText">Whether the barcode was the text of a QR code of Actors. The API process sets it.</param>
/// <param name="CanRetry">Whether the scan is unconfirmed because of a transient fault or a lack of time.</param>
[GenerateSerializer, Immutable, Alias("actors.tallying.scan-result")]
public sealed record ScanResult(
    Guid EventId,
    ScanSummary? Summary,
    FirstScan? First,
    bool Returning = false,
    Scan? Stored = null,
    ReaderCertificate? Certificate = null,
    Guid? BarcodeOwner = null,
    bool IsQrText = false,
    bool CanRetry = false
)
{
    public bool IsConfirmed => Summary is not null;
}
