using Orleans.Storage;

namespace Actors.Tallying.Ticketing;

/// <summary>Signs and stores certificates for their grains, and keeps barcodes unique within a campaign.</summary>
internal sealed class CertificateWriter(
    CertificateStore store,
    BarcodeStore barcodeStore,
    CertificateSecrets secrets,
    IGrainFactory grains,
    TimeProvider time
)
{
    public async ValueTask<bool> CampaignExistsAsync(string campaign) => await secrets.FindAsync(campaign) is not null;

    /// <summary>Returns the certificate with new content and a new QR code, or null if there is no campaign.</summary>
    public async Task<CertificateInfo?> SignAsync(Guid id, CertificateInfo? current, SaveCertificate command)
    {
        var unsigned = CertificateEdits.SetContent(id, current, command, time.GetUtcNow());
        return (await SignAsync(command.Campaign, [unsigned])).SingleOrDefault();
    }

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

    /// <summary>
    /// Stores the certificate. A failed or conflicting write deactivates the grain, because its cache may be stale.
    /// </summary>
    public async Task StoreAsync(IGrainBase grain, CertificateInfo next, bool hadBarcodes)
    {
        var secret = await secrets.FindAsync(next.Campaign)
            ?? throw new InvalidOperationException($"Campaign {next.Campaign} does not exist.");
        await grain.WriteOrDeactivateAsync(async () =>
        {
            if (!await store.SaveAsync(next, secret.GetShortCode(next.Id), hadBarcodes))
            {
                throw new InconsistentStateException("Write conflict: another activation changed this certificate.");
            }
        });
    }

    /// <summary>Calls <paramref name="storeRevision"/> with the new barcodes, unless they are refused.</summary>
    public async Task<SaveCertificateStatus> SaveWithBarcodesAsync(
        CertificateInfo next,
        BarcodeHash[] barcodes,
        Func<CertificateInfo, Task> storeRevision
    )
    {
        if (barcodes.Length > Barcodes.MaxPerCertificate)
        {
            return SaveCertificateStatus.TooLarge;
        }

        // The primary key of the index decides. Check first anyway, because a violation fails a whole batch of writes,
        // which is then retried in parts.
        var isTaken = barcodeStore.IsAnyTakenAsync(next.Campaign, barcodes, except: next.Id);
        var isFirstOfKind = IsAnyFirstOfKindAsync(next.Campaign, barcodes);
        await Task.WhenAll(isTaken, isFirstOfKind);
        if (await isTaken || !await TryStoreAsync(next, barcodes, storeRevision))
        {
            return SaveCertificateStatus.BarcodeTaken;
        }

        if (await isFirstOfKind)
        {
            NotifyReaders(next.Campaign);
        }

        return SaveCertificateStatus.Saved;
    }

    public void NotifyReaders(string campaign) =>
        grains.GetReaderDirectoryGrain(campaign).NotifyConfigurationAsync().Ignore();

    /// <returns>False if a concurrent save has taken one of the barcodes.</returns>
    private async Task<bool> TryStoreAsync(
        CertificateInfo next,
        BarcodeHash[] barcodes,
        Func<CertificateInfo, Task> storeRevision
    )
    {
        try
        {
            await storeRevision(next with { Barcodes = barcodes is [] ? null : barcodes });
            return true;
        }
        catch (RowRefusedException)
        {
            if (await barcodeStore.IsAnyTakenAsync(next.Campaign, barcodes, except: next.Id))
            {
                return false;
            }

            throw;
        }
    }

    /// <summary>
    /// Returns whether the campaign gets its first barcode or its first guessable one. Both change the configuration of
    /// its readers.
    /// </summary>
    public async Task<bool> IsAnyFirstOfKindAsync(string campaign, BarcodeHash[] barcodes)
    {
        var kinds = await barcodeStore.GetKindsAsync(campaign, CancellationToken.None);
        return Array.Exists(barcodes, barcode => barcode.IsGuessable ? !kinds.HasGuessable : !kinds.HasAny);
    }
}
