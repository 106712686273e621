namespace Actors.Tallying;

// This part changes the certificate's barcodes.
internal sealed partial class CertificateGrain
{
    private async Task<SaveCertificateOutcome> SaveWithBarcodesAsync(CertificateInfo next, BarcodeHash[] barcodes)
    {
        if (barcodes.Length > Barcodes.MaxPerCertificate)
        {
            return new(SaveCertificateStatus.TooLarge, Certificate: null);
        }

        // The primary key of the index decides. Check first anyway, because a violation fails a whole batch of writes,
        // which is then retried in parts.
        var isTaken = barcodeStore.IsAnyTakenAsync(next.Campaign, barcodes, except: Id);
        var isFirstOfKind = IsAnyFirstOfKindAsync(next.Campaign, barcodes);
        await Task.WhenAll(isTaken, isFirstOfKind);
        if (await isTaken || !await TryStoreAsync(next, barcodes))
        {
            return new(SaveCertificateStatus.BarcodeTaken, Certificate: null);
        }

        if (await isFirstOfKind)
        {
            NotifyReaders(next.Campaign);
        }

        return new(SaveCertificateStatus.Saved, _cached.Content);
    }

    /// <returns>False if a concurrent save has taken one of the barcodes.</returns>
    private async Task<bool> TryStoreAsync(CertificateInfo next, BarcodeHash[] barcodes)
    {
        try
        {
            await StoreIfChangedAsync(next with { Barcodes = barcodes is [] ? null : barcodes });
            return true;
        }
        catch (RowRefusedException)
        {
            if (await barcodeStore.IsAnyTakenAsync(next.Campaign, barcodes, except: Id))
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
    private async Task<bool> IsAnyFirstOfKindAsync(string campaign, BarcodeHash[] barcodes)
    {
        var kinds = await barcodeStore.GetKindsAsync(campaign, CancellationToken.None);
        return Array.Exists(barcodes, barcode => barcode.IsGuessable ? !kinds.HasGuessable : !kinds.HasAny);
    }
}
