namespace Actors.Api.Tallying.Ticketing;

/// <summary>The staff view of a certificate.</summary>
/// <param name="Data">The fields in the QR code. Every reader shows them after a successful scan.</param>
/// <param name="Metadata">
/// The fields that are stored only on the server. A reader sees only those that staff have allowed it to read.
/// </param>
/// <param name="ValidityStart">The inclusive start of the validity period, or null for no limit.</param>
/// <param name="ValidityEnd">The exclusive end of the validity period, or null for no limit.</param>
/// <param name="Version">When this version was signed, in seconds since the Unix epoch.</param>
/// <param name="Code">
/// The short code, to type instead of scanning. Null unless the caller has the tally.write scope.
/// </param>
/// <param name="QrcodeUrl">The URL of the QR code image. Null unless the caller has the tally.write scope.</param>
/// <param name="QrcodeText">The text in the QR code. Null unless the caller has the tally.write scope.</param>
/// <param name="TicketUrl">The attendee's ticket page. Null unless the caller has the tally.write scope.</param>
/// <param name="Type">The ID of the ticket type, or null.</param>
/// <param name="Blocked">Whether the certificate is blocked. Unlike a revocation, a block can be lifted.</param>
/// <param name="Note">The text that the door must confirm, or null.</param>
/// <param name="Booking">The booking that the certificate belongs to, or null.</param>
/// <param name="BarcodeCount">The number of barcodes of other ticket shops. They cannot be read back.</param>
/// <param name="GuessableBarcodeCount">
/// How many of the barcodes are short enough to be guessed. Readers check those online only, unless the campaign has
/// <c>offlineGuessableBarcodes</c>.
/// </param>
/// <param name="Erased">Whether the personal data and the QR code have been erased.</param>
/// <param name="SessionId">The session that the ticket is for, or null.</param>
/// <param name="Sessions">Without a session, <c>every</c> or <c>any</c>. Null if no one has chosen.</param>
/// <param name="Deleted">Whether the ticket has left the list of attendees. It is then also revoked and erased.</param>
public sealed record CertificateView(
    Guid Id,
    IReadOnlyDictionary<string, string> Data,
    IReadOnlyDictionary<string, string> Metadata,
    DateTimeOffset? ValidityStart,
    DateTimeOffset? ValidityEnd,
    long Version,
    bool Revoked,
    string? Code,
    string? QrcodeUrl,
    string? QrcodeText,
    string? TicketUrl,
    string? Type,
    bool Blocked,
    string? Note,
    Booking? Booking,
    int BarcodeCount,
    int GuessableBarcodeCount,
    bool Erased,
    Guid? SessionId,
    string? Sessions,
    bool Deleted
)
{
    internal static CertificateView From((CertificateInfo Certificate, CertificateLink? Link) found) =>
        new(
            found.Certificate.Id,
            CertificateResponses.ToDictionary(found.Certificate.Data),
            CertificateResponses.ToDictionary(found.Certificate.Metadata),
            found.Certificate.ValidityStart,
            found.Certificate.ValidityEnd,
            found.Certificate.Version,
            found.Certificate.Revoked,
            found.Link?.ShortCode,
            found.Link?.QrCodeUrl,
            found.Link is null ? null : found.Certificate.QrText,
            found.Link?.TicketUrl,
            found.Certificate.Type,
            found.Certificate.Blocked,
            found.Certificate.Note,
            found.Certificate.Booking,
            found.Certificate.Barcodes?.Length ?? 0,
            found.Certificate.Barcodes?.Count(barcode => barcode.IsGuessable) ?? 0,
            found.Certificate.Erased,
            found.Certificate.SessionId,
            SessionScopes.Format(found.Certificate.Scope),
            found.Certificate.Deleted
        );
}
