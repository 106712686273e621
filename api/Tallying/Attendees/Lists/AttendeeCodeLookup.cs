namespace Actors.Api.Tallying.Attendees;

/// <summary>Finds the certificate that a search names exactly. It checks no scope.</summary>
internal sealed class AttendeeCodeLookup(
    IGrainFactory grains,
    TicketStore ticketStore,
    CertificateStore certificates,
    BarcodeStore barcodes,
    CertificateSecrets secrets,
    ShopCatchUp shop
)
{
    /// <summary>Returns the certificate whose UUID, QR text, short code or barcode is the search, or null.</summary>
    /// <remarks>
    /// Codes are credentials, so a caller who can only read must not be able to test guesses. A QR code's text cannot
    /// be guessed, and contains the UUID.
    /// </remarks>
    public async Task<Guid?> FindExactMatchAsync(
        string slug,
        string? search,
        bool includeCodes,
        CancellationToken cancellationToken
    )
    {
        if (Uuids.TryParse(search?.Trim(), out var id) && (await certificates.FindAsync(id)).Content is not null)
        {
            return id;
        }

        if (TypedQrText.IsQrText(search) && await grains.GetCampaignGrain(slug).GetAsync() is { } campaign)
        {
            return TypedQrText
                .ListReadings(search)
                .Select(text => CertificateVerifier.Verify(text, campaign.Keys))
                .FirstOrDefault(signed => signed is not null);
        }

        if (search is null || !includeCodes)
        {
            return null;
        }

        if (
            ShortCode.TryParse(search, out var code)
            && await certificates.FindByCodeAsync(slug, code, cancellationToken) is [var match]
        )
        {
            return match;
        }

        return Barcodes.IsValid(search) && await secrets.FindAsync(slug) is { } secret
            ? await barcodes.FindOwnerAsync(slug, secret.HashBarcode(TypedCode.Normalize(search)), cancellationToken)
            : null;
    }

    /// <summary>Waits briefly for the campaign's shop, if it has one. Returns whether to search again.</summary>
    public async Task<bool> WaitForShopAsync(string slug, CancellationToken cancellationToken) =>
        (await barcodes.GetKindsAsync(slug, cancellationToken)).HasShop && await shop.WaitAsync(slug);

    /// <summary>Describes a replaced certificate, which the attendee list lacks. Returns null for any other.</summary>
    /// <remarks>Its codes must not find the replacement, because their finder would be taken for the attendee.</remarks>
    public async Task<AttendeeLine?> FindReplacedAsync(string slug, Guid? match, CancellationToken cancellationToken)
    {
        if (match is not { } id || !await ticketStore.IsReplacedAsync(id, cancellationToken))
        {
            return null;
        }

        var certificate = (await certificates.FindAsync(id)).Content;
        if (certificate?.Campaign != slug)
        {
            return null;
        }

        return new AttendeeLine(
            id,
            certificate.Name,
            certificate.Email is { Length: > 0 } email ? email : null,
            certificate.Reference is { Length: > 0 } reference ? reference : null,
            AttendeeStatuses.Revoked,
            FirstEntry: null,
            Gate: null,
            certificate.Type,
            certificate.Blocked,
            WalkInReaderName: null,
            certificate.Erased,
            Revoked: true
        );
    }
}
