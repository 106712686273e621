using Actors.Webhooks;
using Orleans.Storage;

namespace Actors.Tallying.Ticketing;

/// <summary>Signs and stores certificates for their grains, and looks up what their barcodes affect.</summary>
internal sealed class CertificateWriter(
    CertificateStore store,
    TicketStore ticketStore,
    BarcodeStore barcodeStore,
    CertificateSecrets secrets,
    IGrainFactory grains,
    TimeProvider time
)
{
    public async ValueTask<bool> CampaignExistsAsync(string campaign) => await secrets.FindAsync(campaign) is not null;

    /// <summary>Returns the certificates with new QR codes, or none if there is no campaign.</summary>
    public async Task<List<CertificateInfo>> SignAsync(string campaign, List<CertificateInfo> certificates)
    {
        var claims = certificates.Select(certificate => new CertificateClaims(
            certificate.Id,
            certificate.Version,
            certificate.ValidityStart?.ToUnixTimeSeconds(),
            certificate.ValidityEnd?.ToUnixTimeSeconds(),
            certificate.Data
        ));
        var payloads = claims.Select(claim => ClaimsCodec.Encode(claim).ToImmutableArray());
        var texts = await grains.GetCampaignGrain(campaign).SignAsync([.. payloads]);
        return [.. certificates.Zip(texts ?? [], (certificate, text) => certificate with { QrText = text })];
    }

    /// <summary>Stores a revision with its webhook events.</summary>
    /// <param name="previous">The stored revision, or null if the certificate is new.</param>
    /// <inheritdoc cref="CertificateStore.SaveAsync" path="/exception"/>
    /// <exception cref="InconsistentStateException">Another activation has changed the certificate.</exception>
    public async Task StoreAsync(CertificateInfo? previous, CertificateInfo next)
    {
        var secret = await secrets.FindAsync(next.Campaign)
            ?? throw new InvalidOperationException($"Campaign {next.Campaign} does not exist.");
        var events = await CreateEventsAsync(previous, next);
        if (!await store.SaveAsync(next, secret.GetShortCode(next.Id), previous?.Barcodes is not null, events))
        {
            throw new InconsistentStateException("Write conflict: another activation changed this certificate.");
        }
    }

    public void NotifyReaders(string campaign) =>
        grains.GetReaderDirectoryGrain(campaign).NotifyConfigurationAsync().Ignore();

    /// <summary>Returns whether another certificate of the campaign has one of this one's barcodes.</summary>
    public async Task<bool> IsAnyBarcodeTakenAsync(CertificateInfo certificate) =>
        certificate.Barcodes is { } barcodes
        && await barcodeStore.IsAnyTakenAsync(certificate.Campaign, barcodes, except: certificate.Id);

    /// <summary>
    /// Returns whether the campaign gets its first barcode or its first guessable one. Both change the configuration of
    /// its readers.
    /// </summary>
    public async Task<bool> IsAnyFirstOfKindAsync(string campaign, BarcodeHash[] barcodes)
    {
        var kinds = await barcodeStore.GetKindsAsync(campaign, CancellationToken.None);
        return Array.Exists(barcodes, barcode => barcode.IsGuessable ? !kinds.HasGuessable : !kinds.HasAny);
    }

    private async ValueTask<WebhookEvent[]> CreateEventsAsync(CertificateInfo? previous, CertificateInfo next)
    {
        var events = new TicketWebhookEvents(ActorContext.Current, time.GetUtcNow());
        if (previous is not null)
        {
            return events.FromChange(previous, next);
        }

        var earlier = next.Lineage is null
            ? []
            : await ticketStore.ListCertificatesAsync(next.TicketId, CancellationToken.None);
        return earlier.LastOrDefault(other => other.Ordinal < next.Ordinal) is { } former
            ? events.FromSuccession(former, next)
            : events.FromIssue([next]);
    }
}
