namespace Actors.Tallying;

/// <summary>Sends our entries, exits and undos to the shop.</summary>
internal sealed class ShopScanSender
{
    /// <summary>
    /// Sends for about a second, because orders wait meanwhile. The grain calls it in each round once all orders are
    /// loaded, stores the cursor, and backs off after a <see cref="ShopException"/>.
    /// </summary>
    /// <param name="cursor">A position in the scan log. It is 0 whenever staff have chosen a list.</param>
    public Task<ShopSendProgress> SendAsync(ShopLink link, long cursor, CancellationToken cancellationToken) =>
        Task.FromResult(new ShopSendProgress(cursor, HasMore: false));
}

/// <summary>How far scans have been sent.</summary>
/// <param name="HasMore">Whether to continue in a second instead of in the next round.</param>
internal sealed record ShopSendProgress(long Cursor, bool HasMore);
