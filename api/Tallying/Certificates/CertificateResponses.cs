using System.Text.Json.Serialization;

namespace Actors.Api.Tallying;

/// <summary>Builds the certificate responses for readers and staff.</summary>
internal static class CertificateResponses
{
    public const char CursorPrefixWithoutData = 'n';

    public static char GetCursorPrefix(bool withData) => withData ? 'c' : CursorPrefixWithoutData;

    /// <summary>
    /// Builds a page of changed certificates for a reader. If <paramref name="withData"/> is true, it includes the
    /// fields in each QR code, such as the attendee's name.
    /// </summary>
    public static object ToChangesPage(CertificateChanges changes, bool withData) =>
        new
        {
            Cursor = Cursors.Format(changes.Cursor, GetCursorPrefix(withData)),
            changes.More,
            Certificates = changes.Certificates.Select(change => new CertificateChangeItem(
                change.Id,
                change.Revoked,
                change.Version,
                Times.Format(change.ValidityStart),
                Times.Format(change.ValidityEnd),
                change.Type,
                change.Blocked,
                change.Note,
                change.Revision,
                withData ? ToDictionary(change.Data) : null
            )),
        };

    public static object ForReader(CertificateInfo certificate) =>
        new
        {
            Certificate = certificate.Id,
            Data = ToDictionary(certificate.Data),
            ValidityStart = Times.Format(certificate.ValidityStart),
            ValidityEnd = Times.Format(certificate.ValidityEnd),
            certificate.Revoked,
            certificate.Version,
            certificate.Type,
            certificate.Blocked,
            certificate.Note,
            certificate.Revision,
        };

    /// <summary>Builds the response of the <c>get-certificate</c> endpoint, which includes the metadata.</summary>
    public static object ForStaff(CertificateInfo certificate, CertificateLink link) =>
        new
        {
            Uuid = certificate.Id,
            QrcodeUrl = link.QrCodeUrl,
            QrcodeText = certificate.QrText,
            Data = ToDictionary(certificate.Data),
            Metadata = ToDictionary(certificate.Metadata),
            ValidityStart = Times.Format(certificate.ValidityStart),
            ValidityEnd = Times.Format(certificate.ValidityEnd),
            certificate.Revoked,
            certificate.Version,
            Code = link.ShortCode,
            certificate.Type,
            certificate.Blocked,
            certificate.Note,
        };

    public static Dictionary<string, string> ToDictionary(ImmutableArray<TextPair> texts) =>
        texts.ToDictionary(text => text.Key, text => text.Value);

    private sealed record CertificateChangeItem(
        Guid Certificate,
        bool Revoked,
        long Version,
        string? ValidityStart,
        string? ValidityEnd,
        string? Type,
        bool Blocked,
        string? Note,
        long Revision,
        [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] Dictionary<string, string>? Data
    );
}
