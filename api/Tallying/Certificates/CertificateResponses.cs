using System.Text.Json.Serialization;

namespace Actors.Api.Tallying;

/// <summary>Builds the certificate responses for readers and staff.</summary>
internal static class CertificateResponses
{
    public const char CursorPrefixWithoutData = 'n';

    public static char GetCursorPrefix(bool withData) => withData ? 'c' : CursorPrefixWithoutData;

    /// <summary>Builds a page of changed certificates, with the content that a reader may hold.</summary>
    public static object ToChangesPage(CertificateChanges changes, SnapshotContent content, CertificateSecret secret)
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
                ? ToDictionary(change.Data)
                : null,
            NullIfEmpty(content.GetBarcodes(change)),
            change.Revoked ? secret.GetReplacementId(change.Id) : null,
            change.Erased
        ));
        return new
        {
            Cursor = Cursors.Format(changes.Cursor, GetCursorPrefix(content.HasNames)),
            changes.More,
            Certificates = items.ToList(),
        };
    }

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
    public static object ForStaff(CertificateInfo certificate, CertificateLink link, string? barcodeHint) =>
        new
        {
            Uuid = certificate.Id,
            QrcodeUrl = link.QrCodeUrl,
            link.TicketUrl,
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
            BarcodeCount = certificate.Barcodes?.Length ?? 0,
            BarcodeHint = barcodeHint,
        };

    /// <summary>Builds the response of the <c>save-certificate</c> endpoint.</summary>
    public static object ForSave(CertificateInfo certificate, CertificateLink link, string? barcodeHint) =>
        new SavedCertificate(certificate.Id, link.QrCodeUrl, certificate.Barcodes?.Length, barcodeHint);

    public static Dictionary<string, string> ToDictionary(ImmutableArray<TextPair> texts) =>
        texts.ToDictionary(text => text.Key, text => text.Value);

    private sealed record SavedCertificate(
        Guid Uuid,
        string QrcodeUrl,
        [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] int? BarcodeCount,
        [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] string? BarcodeHint
    );

    private static string[]? NullIfEmpty(string[] hashes) => hashes.Length > 0 ? hashes : null;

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
        [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] Dictionary<string, string>? Data,
        [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] string[]? Barcodes,
        [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] Guid? ReplacedBy,
        [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)] bool Erased
    );
}
