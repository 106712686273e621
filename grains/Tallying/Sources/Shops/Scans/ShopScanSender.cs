namespace Actors.Tallying.Sources;

/// <summary>Sends our entries, exits and undos to the shop.</summary>
/// <remarks>The cursor only fills a queue, so a scan that the shop cannot take does not hold up later ones.</remarks>
internal sealed class ShopScanSender(IShop shop, ITallyLog tallyLog, ShopScanStore store, TimeProvider time)
{
    /// <summary>A hosted shop allows six requests a second. The other two are left for orders.</summary>
    private const int RequestsPerRound = 4;
    private const int LogPageSize = 500;

    /// <summary>No request starts after this time, because a door may be waiting for the next orders.</summary>
    private static readonly TimeSpan s_roundLength = TimeSpan.FromMilliseconds(500);

    /// <summary>
    /// Sends a few scans. The grain calls it whenever the orders are up to date, stores the cursor, and backs off after
    /// a <see cref="ShopException"/>. The orders come first, because they show what a former device has sent.
    /// </summary>
    /// <param name="cursor">A position in the scan log. It is 0 whenever staff have chosen a list.</param>
    public async Task<ShopSendProgress> SendAsync(ShopLink link, long cursor, CancellationToken cancellationToken)
    {
        var page = await tallyLog.ReadAsync(link.Campaign, cursor, LogPageSize, cancellationToken);
        await EnqueueAsync(link, page, cancellationToken);

        // Read to the end first. A later page may undo a scan that has not been sent yet.
        var hasMore = page.More || await SendDueAsync(link, cancellationToken);
        return new ShopSendProgress(page.Cursor, hasMore);
    }

    /// <summary>Returns whether <see cref="SendAsync"/> may have work to do. It does not call the shop.</summary>
    public async Task<bool> HasWorkAsync(ShopLink link, long cursor, CancellationToken cancellationToken) =>
        !(await tallyLog.ReadAsync(link.Campaign, cursor, limit: 1, cancellationToken)).Events.IsEmpty
        || !(await store.ListDueAsync(link, time.GetUtcNow(), limit: 1, cancellationToken)).IsEmpty;

    private async Task EnqueueAsync(ShopLink link, EventPage page, CancellationToken cancellationToken)
    {
        var certificates = page
            .Events.Where(logged => logged.Type is TallyEventType.Seen or TallyEventType.Exit or TallyEventType.Undo)
            .Select(logged => logged.CertificateId)
            .ToHashSet();
        if (certificates.Count > 0)
        {
            var comparisons = await store.CompareAsync(link, certificates, cancellationToken);
            var records = comparisons.Values.SelectMany(comparison => comparison.FollowHistory());
            await store.SaveAsync(link, [.. records], cancellationToken);
        }
    }

    /// <returns>Whether more are due.</returns>
    private async Task<bool> SendDueAsync(ShopLink link, CancellationToken cancellationToken)
    {
        var due = await store.ListDueAsync(link, time.GetUtcNow(), RequestsPerRound + 1, cancellationToken);
        var startedAt = time.GetTimestamp();
        var handled = 0;
        var tickets = due.Take(RequestsPerRound).GroupBy(record => record.TicketId, StringComparer.Ordinal);
        await Task.WhenAll(tickets.Select(SendInOrderAsync));
        return handled < due.Length;

        async Task SendInOrderAsync(IEnumerable<ShopScanRecord> records)
        {
            foreach (var record in records)
            {
                await store.SaveAsync(link, [await DeliverAsync(link, record, cancellationToken)], cancellationToken);
                Interlocked.Increment(ref handled);
                if (time.GetElapsedTime(startedAt) >= s_roundLength)
                {
                    break;
                }
            }
        }
    }

    private async Task<ShopScanRecord> DeliverAsync(
        ShopLink link,
        ShopScanRecord record,
        CancellationToken cancellationToken
    )
    {
        try
        {
            if (record.UndoneAt is { } undoneAt)
            {
                var mayAnnul = link.Access.CanAnnul && record.Device == link.Access.DeviceId;
                var isAnnulled =
                    mayAnnul && await shop.AnnulScanAsync(link, record.EventId, undoneAt, cancellationToken);
                return record.WithState(isAnnulled ? ShopScanState.Annulled : ShopScanState.NotAnnulled);
            }

            var scan = new OutgoingShopScan(record.EventId, record.TicketId, record.IsExit, record.Time);
            return await shop.SendScanAsync(link, scan, cancellationToken)
                ? record.WithState(ShopScanState.Sent) with
                {
                    Device = link.Access.DeviceId,
                }
                : record.WithState(ShopScanState.Refused);
        }
        catch (ShopException exception) when (exception.Failure is ShopFailure.Unreachable or ShopFailure.InvalidAnswer)
        {
            // The cause may be this one scan. If the shop is down, the next request for orders shows it.
            return record.Defer(time.GetUtcNow());
        }
    }
}

/// <summary>How far scans have been sent.</summary>
/// <param name="HasMore">Whether to continue in a second instead of in the next round.</param>
internal sealed record ShopSendProgress(long Cursor, bool HasMore);
