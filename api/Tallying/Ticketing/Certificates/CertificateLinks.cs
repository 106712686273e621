namespace Actors.Api.Tallying.Ticketing;

/// <summary>Creates and verifies the links with which attendees access their QR codes.</summary>
public sealed class CertificateLinks(CertificateSecrets secrets, CertificateStore certificates)
{
    /// <summary>Returns a certificate's links and short code. The campaign must exist.</summary>
    public async ValueTask<CertificateLink> CreateAsync(Caller caller, string campaign, Guid certificate)
    {
        var secret = await GetSecretAsync(campaign);
        var key = secret.GetAccessKey(certificate);

        // Scanners look up the stored code, which is not derived from the secret for keyless tickets.
        var code = await certificates.FindCodeAsync(campaign, certificate, CancellationToken.None);
        return new(
            FormatQrCodeUrl(caller, campaign, certificate, key),
            ShortCode.Format(code ?? secret.GetShortCode(certificate)),
            new TicketLinks(caller.BaseUrl, campaign, certificate, key).Page
        );
    }

    /// <summary>Returns the URL of a certificate's QR code without a query to the database.</summary>
    public async ValueTask<string> CreateQrCodeUrlAsync(Caller caller, string campaign, Guid certificate)
    {
        var secret = await GetSecretAsync(campaign);
        return FormatQrCodeUrl(caller, campaign, certificate, secret.GetAccessKey(certificate));
    }

    /// <summary>Returns whether the <c>key</c> parameter of a QR code URL, or its absence, is valid.</summary>
    public async ValueTask<bool> IsValidKeyAsync(string campaign, string certificate, string? key)
    {
        if (!TextRules.IsSlug(campaign) || !Uuids.TryParse(certificate, out var id))
        {
            return false;
        }

        return key is null
            ? KeylessTickets.Includes(id, await certificates.FindCodeAsync(campaign, id, CancellationToken.None))
            : await secrets.FindAsync(campaign) is { } secret && secret.VerifyAccessKey(id, key);
    }

    private static string FormatQrCodeUrl(Caller caller, string campaign, Guid certificate, string key) =>
        $"{caller.BaseUrl}/qrcode/{campaign}/get-qrcode/{certificate}?key={key}";

    private async ValueTask<CertificateSecret> GetSecretAsync(string campaign) =>
        await secrets.FindAsync(campaign)
        ?? throw new InvalidOperationException($"The campaign {campaign} does not exist.");
}
