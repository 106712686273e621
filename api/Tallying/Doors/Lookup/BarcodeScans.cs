namespace Actors.Api.Tallying.Doors;

/// <summary>
/// Converts the barcode scans of a sync request to scans of certificates, and the results back. Neither a barcode nor
/// its hash reaches the reader grain, so it cannot appear in the scan log.
/// </summary>
/// <param name="owners">The result of <see cref="BarcodeResolver.ResolveAllAsync"/>.</param>
internal sealed class BarcodeScans(SyncRequest request, Dictionary<string, Guid?> owners)
{
    /// <summary>Returns the request without barcodes. Scans whose barcode was not looked up are held back.</summary>
    public SyncRequest ToCertificateRequest()
    {
        var scans = ImmutableArray.CreateBuilder<ScanReport>();
        foreach (var (index, scan) in request.Scans.Index())
        {
            if (GetBarcode(index) is not { } barcode)
            {
                scans.Add(scan);
            }
            else if (owners.TryGetValue(barcode, out var owner))
            {
                scans.Add(owner is { } certificate ? scan with { CertificateId = certificate } : ToRefusal(scan));
            }
        }

        // The upload is not finished while scans are held back. Otherwise they would later be treated as backdated.
        var heldBack = request.Scans.Length - scans.Count;
        return request with
        {
            Scans = scans.DrainToImmutable(),
            HasMoreScans = request.HasMoreScans || heldBack > 0,
            UnsentScanCount = request.UnsentScanCount + heldBack,
            Barcodes = null,
        };
    }

    /// <summary>Returns one result for each scan of the original request.</summary>
    /// <param name="results">The results of <see cref="ToCertificateRequest"/>.</param>
    public ImmutableArray<ScanResult> ToOriginalResults(ImmutableArray<ScanResult> results)
    {
        var remaining = new Queue<ScanResult>(results);
        var merged = ImmutableArray.CreateBuilder<ScanResult>(request.Scans.Length);
        foreach (var (index, scan) in request.Scans.Index())
        {
            if (GetBarcode(index) is not { } barcode)
            {
                merged.Add(remaining.Dequeue());
            }
            else if (owners.TryGetValue(barcode, out var owner))
            {
                var result = remaining.Dequeue() with { IsQrText = QrTextHint.AppliesTo(barcode) };
                var isUnknown = result.Summary is { } summary && ScanOutcomes.From(summary) == ScanOutcome.Unknown;
                merged.Add(isUnknown ? result : result with { BarcodeOwner = owner });
            }
            else
            {
                merged.Add(new ScanResult(scan.EventId, Summary: null, First: null));
            }
        }

        return merged.MoveToImmutable();
    }

    private string? GetBarcode(int index) => request.Barcodes?.GetValueOrDefault(index);

    private static ScanReport ToRefusal(ScanReport scan) =>
        scan with
        {
            Type = TallyEventType.Refused,
            RelatedEventId = null,
            Answer = ScanAnswer.Unknown,
            Override = null,
        };
}
