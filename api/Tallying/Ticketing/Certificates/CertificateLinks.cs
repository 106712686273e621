namespace Actors.Api.Tallying.Ticketing;

/// <summary>Creates and verifies the links with which attendees access their QR codes.</summary>
public sealed class CertificateLinks(CertificateSecrets secrets)
{
    /// <summary>Returns a certificate's links and short code. The campaign must exist.</summary>
    public async ValueTask<CertificateLink> CreateAsync(Caller caller, string campaign, Guid certificate)
    {
        var secret = await secrets.FindAsync(campaign)
            ?? throw new InvalidOperationException($"The campaign {campaign} does not exist.");
        var key = secret.GetAccessKey(certificate);
        return new(
            $"{caller.BaseUrl}/qrcode/{campaign}/get-qrcode/{certificate}?key={key}",
            ShortCode.Format(secret.GetShortCode(certificate)),
            new TicketLinks(caller.BaseUrl, campaign, certificate, key).Page
        );
    }

    /// <summary>Returns whether the <c>key</c> parameter of a QR code URL is valid for the certificate.</summary>
    public async ValueTask<bool> IsValidKeyAsync(string campaign, string certificate, string? key) =>
        key is { Length: > 0 }
        && TextRules.IsSlug(campaign)
        && Uuids.TryParse(certificate, out var id)
        && await secrets.FindAsync(campaign) is { } secret
        && secret.VerifyAccessKey(id, key);
}
