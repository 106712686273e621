namespace Actors.Api.Tallying.Doors;

/// <summary>Writes certificates in the forms that readers receive.</summary>
internal static class ReaderCertificates
{
    public const char CursorPrefixWithoutData = 'n';

    public static char GetCursorPrefix(bool withData) => withData ? 'c' : CursorPrefixWithoutData;

    /// <summary>Builds a page of changed certificates, with the content that a reader may hold.</summary>
    public static CertificateChangePage ToChangesPage(
        ReaderCertificatePage changes,
        SnapshotContent content,
        CertificateSecret secret
    )
    {
        var items = changes.Certificates.Select(change => new CertificateChangeItem(
            change.Id,
            change.Revoked,
            change.Version,
            Times.Format(change.ValidityStart),
            Times.Format(change.ValidityEnd),
            change.Type,
            change.Blocked,
            change.Note,
            change.Revision,
            // Empty data makes a reader drop the name that it has read from the QR code.
            content.HasNames || change.Erased
                ? CertificateResponses.ToDictionary(change.Data)
                : null,
            NullIfEmpty(content.GetBarcodes(change)),
            change.Revoked ? secret.GetReplacementId(change.Id) : null,
            change.Erased,
            ExtraEntries: change.ExtraEntries,
            Booking: change.BookingId,
            Details: change.Details is { } details ? CertificateResponses.ToDictionary([.. details]) : null,
            SessionId: change.SessionId,
            SignedUntil: Times.Format(change.SignedUntil),
            FirstSignedUntil: Times.Format(change.FirstSignedUntil),
            AnySession: change.IsForAnySession
        ));
        return new(Cursors.Format(changes.Cursor, GetCursorPrefix(content.HasNames)), changes.More, [.. items]);
    }

    public static FoundCertificate ForReader(CertificateInfo certificate) =>
        new(
            certificate.Id,
            CertificateResponses.ToDictionary(certificate.Data),
            Times.Format(certificate.ValidityStart),
            Times.Format(certificate.ValidityEnd),
            certificate.Revoked,
            certificate.Version,
            certificate.Type,
            certificate.Blocked,
            certificate.Note,
            certificate.Revision,
            ExtraEntries: certificate.Pass?.ExtraEntries ?? 0,
            SessionId: certificate.SessionId,
            AnySession: certificate.Scope is SessionScope.Any
        );

    public static FoundCertificate ForSearch(CertificateInfo certificate, ShownDetails details, ShownAnswers answers) =>
        ForReader(certificate) with
        {
            Details = details.IsEmpty
                ? null
                : CertificateResponses.ToDictionary(
                    answers.AddTo(certificate.Id, details.SelectFrom(certificate.Metadata))
                ),
        };

    /// <summary>Writes a certificate's state, in the form of the certificates feed.</summary>
    public static void WriteTicket(Utf8JsonWriter json, ReaderCertificate certificate)
    {
        json.WriteStartObject("ticket");
        json.WriteString("type", certificate.Type);
        json.WriteBoolean("blocked", certificate.Blocked);
        json.WriteString("note", certificate.Note);
        json.WriteBoolean("revoked", certificate.Revoked);
        json.WriteString("validityStart", Times.Format(certificate.ValidityStart));
        json.WriteString("validityEnd", Times.Format(certificate.ValidityEnd));
        json.WriteNumber("version", certificate.Version);
        json.WriteNumber("revision", certificate.Revision);
        json.WriteIfSet("extraEntries"u8, certificate.ExtraEntries);
        json.WriteIfSet("sessionId"u8, certificate.SessionId?.ToString());
        json.WriteIfSet("anySession"u8, certificate.IsForAnySession);
        if (certificate.Erased)
        {
            json.WriteBoolean("erased", true);
        }

        json.WriteEndObject();
    }

    /// <summary>Writes a certificate's state in the compact form of a snapshot.</summary>
    public static void WriteSnapshotFields(Utf8JsonWriter json, ReaderCertificate certificate)
    {
        json.WriteNumber("version"u8, certificate.Version);
        json.WriteNumber("revision"u8, certificate.Revision);
        json.WriteIfSet("type"u8, certificate.Type);
        json.WriteIfSet("extraEntries"u8, certificate.ExtraEntries);
        json.WriteIfSet("revoked"u8, certificate.Revoked);
        json.WriteIfSet("erased"u8, certificate.Erased);
        json.WriteIfSet("blocked"u8, certificate.Blocked);
        json.WriteIfSet("booking"u8, certificate.BookingId?.ToString());
        json.WriteIfSet("note"u8, certificate.Note);
        json.WriteIfSet("validityStart"u8, certificate.ValidityStart);
        json.WriteIfSet("validityEnd"u8, certificate.ValidityEnd);
        json.WriteIfSet("sessionId"u8, certificate.SessionId?.ToString());
        json.WriteIfSet("anySession"u8, certificate.IsForAnySession);
        json.WriteIfSet("signedUntil"u8, certificate.SignedUntil);
    }

    private static string[]? NullIfEmpty(string[] hashes) => hashes.Length > 0 ? hashes : null;
}
