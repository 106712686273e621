namespace Actors.Tallying.Sources;

/// <summary>The adapter for a ticket shop's API. It keeps no state about a connection, and never retries.</summary>
/// <remarks>Every method gives up after a few seconds, and reports failure as a <see cref="ShopException"/>.</remarks>
public interface IShop
{
    /// <summary>Redeems a set-up code. That works only once, so it makes no further request that could fail.</summary>
    /// <param name="setUpCode">See <see cref="IShopGrain.ConnectAsync"/>.</param>
    Task<ShopAccess> ConnectAsync(string setUpCode, CancellationToken cancellationToken);

    /// <summary>Makes the token worthless.</summary>
    Task RevokeAsync(ShopAccess access, CancellationToken cancellationToken);

    Task<ShopEvent[]> ListEventsAsync(ShopAccess access, CancellationToken cancellationToken);

    Task<ShopList[]> ListCheckInListsAsync(ShopAccess access, string eventId, CancellationToken cancellationToken);

    Task<ShopProduct[]> ListProductsAsync(ShopAccess access, string eventId, CancellationToken cancellationToken);

    /// <summary>Reads the next page: at first of all orders, and then of changed ones. Orders can repeat.</summary>
    /// <param name="cursor">The cursor of the last page that was stored, or null to start from the beginning.</param>
    Task<ShopOrderPage> ReadOrdersAsync(ShopLink link, string? cursor, CancellationToken cancellationToken);

    /// <summary>Reports a scan that has happened. The same device can repeat it without effect.</summary>
    /// <returns>False if the shop refuses it for good.</returns>
    Task<bool> SendScanAsync(ShopLink link, OutgoingShopScan scan, CancellationToken cancellationToken);

    /// <summary>Takes back a scan that this device has sent. It can be repeated.</summary>
    /// <returns>False if the shop does not allow it.</returns>
    Task<bool> AnnulScanAsync(ShopLink link, Guid scanId, DateTimeOffset undoneAt, CancellationToken cancellationToken);
}

/// <summary>One of our entries or exits, as it is sent to a shop.</summary>
public sealed record OutgoingShopScan(Guid Id, string TicketId, bool IsExit, DateTimeOffset Time);
