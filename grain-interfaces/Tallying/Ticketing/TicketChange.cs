namespace Actors.Tallying;

/// <summary>A change to a certificate that needs no new QR code. A property that is null keeps its value.</summary>
/// <param name="Type">The ID of the new ticket type, or an empty string to remove the type.</param>
/// <param name="Note">The text that the door must confirm, or an empty string to remove it.</param>
/// <param name="Barcodes">The barcodes that replace the current ones, or an empty array to remove them.</param>
/// <param name="Booking">The new booking, or <see cref="Booking.None"/> to leave the current one.</param>
/// <param name="Pass">The new state of the pass. The end of validity is then saved exactly as stated.</param>
/// <param name="OpeningEntries">The extra entries of a new certificate. An existing one ignores them.</param>
/// <param name="SessionId">The new session, or <see cref="Guid.Empty"/> to leave the current one.</param>
/// <param name="IsReplacement">Whether the certificate continues an existing ticket.</param>
/// <param name="Lineage">The ticket that a new certificate continues. An existing one ignores it.</param>
[GenerateSerializer, Immutable, Alias("actors.tallying.ticket-change")]
public sealed record TicketChange(
    string? Type = null,
    bool? Blocked = null,
    string? Note = null,
    BarcodeHash[]? Barcodes = null,
    Booking? Booking = null,
    Pass? Pass = null,
    int OpeningEntries = 0,
    Guid? SessionId = null,
    bool IsReplacement = false,
    TicketLineage? Lineage = null
)
{
    public const int MaxNoteLength = 200;

    /// <summary>Returns the change that gives another certificate the same fields, except for the barcodes.</summary>
    public static TicketChange CopyFrom(CertificateInfo certificate) =>
        new(
            certificate.Type,
            certificate.Blocked,
            certificate.Note,
            Booking: certificate.Booking,
            SessionId: certificate.SessionId,
            IsReplacement: true,
            Lineage: TicketLineage.After(certificate, certificate.HolderId)
        );

    /// <summary>Applies everything but the barcodes, which must first be checked for uniqueness.</summary>
    public CertificateInfo ApplyTo(CertificateInfo certificate) =>
        certificate with
        {
            Type = Merge(Type, certificate.Type),
            Blocked = Blocked ?? certificate.Blocked,
            Note = Merge(Note, certificate.Note),
            Pass = Pass ?? certificate.Pass,
            SessionId = MergeSession(certificate.SessionId),
            Booking = Booking == Booking.None ? null : Booking ?? certificate.Booking,
        };

    public Guid? MergeSession(Guid? current) => SessionId == Guid.Empty ? null : SessionId ?? current;

    private static string? Merge(string? change, string? current) => change is "" ? null : change ?? current;
}
