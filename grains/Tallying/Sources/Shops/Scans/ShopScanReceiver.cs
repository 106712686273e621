using Actors.Privacy;

namespace Actors.Tallying.Sources;

/// <summary>Records the scans that were made with the shop's own apps, and notes which of ours the shop has.</summary>
internal sealed class ShopScanReceiver(
    IGrainFactory grains,
    ShopScanStore store,
    ConflictNotifier conflicts,
    RetentionPeriods periods,
    TimeProvider time
)
{
    /// <summary>
    /// The grain calls it for each page of orders, after storing the tickets and before storing the cursor. Pages
    /// repeat, so unchanged scans cost no writes.
    /// </summary>
    public async Task ReceiveAsync(
        ShopLink link,
        IReadOnlyList<LinkedShopTicket> tickets,
        CancellationToken cancellationToken
    )
    {
        if (tickets.Count == 0)
        {
            return;
        }

        var comparisons = await store.CompareAsync(
            link,
            tickets.Select(linked => linked.Certificate),
            cancellationToken
        );
        var retention = await periods.GetScanLogPeriodAsync(cancellationToken);
        var now = TimeCorrection.TruncateToMicroseconds(time.GetUtcNow());
        var changes = tickets
            .Select(linked =>
                comparisons.GetValueOrDefault(linked.Ticket.Id)?.FollowShop(linked.Ticket, now, retention)
            )
            .OfType<ShopScanChanges>()
            .ToList();
        await store.SaveAsync(link, [.. changes.SelectMany(change => change.Records)], cancellationToken);
        await FanOut.RunAndCountAsync(changes, FanOut.DefaultLimit, AppendAsync, cancellationToken);
    }

    /// <remarks>Readers get these events as they get those of staff, because their silos poll the scan log.</remarks>
    private async Task<bool> AppendAsync(ShopScanChanges changes)
    {
        foreach (var (certificate, scan) in changes.Steps)
        {
            CampaignHint.Set(certificate, scan.Campaign);
            if (await grains.GetCertificateGrain(certificate).ScanAsync(scan) is { } response)
            {
                conflicts.Notify(uploader: null, scan.ReaderId, new() { [(scan.EventId, certificate)] = response });
            }
        }

        return true;
    }
}
