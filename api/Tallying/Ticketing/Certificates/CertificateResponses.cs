namespace Actors.Api.Tallying.Ticketing;

/// <summary>Builds the certificate responses of Passerelle's protocol.</summary>
internal static class CertificateResponses
{
    /// <summary>Builds the response of the <c>get-certificate</c> endpoint, which includes the metadata.</summary>
    public static PasserelleCertificate ForStaff(
        CertificateInfo certificate,
        CertificateLink link,
        string? barcodeHint
    ) =>
        new(
            certificate.Id,
            link.QrCodeUrl,
            link.TicketUrl,
            certificate.QrText,
            ToDictionary(certificate.Data),
            ToDictionary(certificate.Metadata),
            Times.Format(certificate.ValidityStart),
            Times.Format(certificate.ValidityEnd),
            certificate.Revoked,
            certificate.Version,
            link.ShortCode,
            certificate.Type,
            certificate.Blocked,
            certificate.Note,
            certificate.Barcodes?.Length ?? 0,
            barcodeHint
        );

    /// <summary>Builds the response of the <c>save-certificate</c> endpoint.</summary>
    public static PasserelleSavedCertificate ForSave(
        CertificateInfo certificate,
        CertificateLink link,
        string? barcodeHint
    ) => new(certificate.Id, link.QrCodeUrl, certificate.Barcodes?.Length, barcodeHint);

    public static Dictionary<string, string> ToDictionary(ImmutableArray<TextPair> texts) =>
        texts.ToDictionary(text => text.Key, text => text.Value);
}
