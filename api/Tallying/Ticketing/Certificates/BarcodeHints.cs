namespace Actors.Api.Tallying.Ticketing;

/// <summary>Tells API clients that some of their barcodes do not work offline.</summary>
internal static class BarcodeHints
{
    /// <summary>Returns a hint if guessable barcodes are checked online only in this campaign, or else null.</summary>
    public static string? GetHint(CampaignInfo? campaign, Language language) =>
        campaign?.Doors?.OfflineGuessableBarcodes is true
            ? null
            : language.L(
                "Short barcodes could be guessed, so they are checked online only. See 'offlineGuessableBarcodes'."
            );

    /// <summary>Returns the English hint for a certificate, or null if all its barcodes work offline.</summary>
    public static async Task<string?> GetHintAsync(IGrainFactory grains, CertificateInfo certificate) =>
        HasGuessable(certificate)
            ? GetHint(await grains.GetCampaignGrain(certificate.Campaign).GetAsync(), Language.English)
            : null;

    public static bool HasGuessable(CertificateInfo certificate) =>
        certificate.Barcodes?.Any(barcode => barcode.IsGuessable) is true;
}
