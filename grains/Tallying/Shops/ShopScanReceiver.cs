namespace Actors.Tallying;

/// <summary>Records the scans that were made with the shop's own apps.</summary>
internal sealed class ShopScanReceiver
{
    /// <summary>
    /// The grain calls it for each page of orders, after storing the tickets and before storing the cursor. Pages
    /// repeat, so unchanged scans must cost no writes.
    /// </summary>
    public Task ReceiveAsync(
        ShopLink link,
        IReadOnlyList<LinkedShopTicket> tickets,
        CancellationToken cancellationToken
    ) => Task.CompletedTask;
}
