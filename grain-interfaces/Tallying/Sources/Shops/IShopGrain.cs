namespace Actors.Tallying;

/// <summary>A campaign's connection to a ticket shop. The key is the campaign's slug.</summary>
/// <remarks>A command returns null if it succeeded. No method returns the shop's token.</remarks>
[Alias("actors.tallying.shop")]
public interface IShopGrain : IGrainWithStringKey
{
    /// <summary>Returns the state of the connection. It never waits for the shop.</summary>
    [Alias("get-status"), Idempotent, AlwaysInterleave]
    Task<ShopStatus> GetStatusAsync();

    /// <summary>
    /// Exchanges a one-time set-up code for a token. If an event has been chosen, the new device replaces the old one,
    /// and the synchronisation continues. Repeating the last code changes nothing.
    /// </summary>
    /// <param name="setUpCode">The text of the shop's QR code, or its URL and its token with a space between.</param>
    [Alias("connect"), ResponseTimeout("00:00:40"), Idempotent]
    Task<ShopFailure?> ConnectAsync(string setUpCode);

    [Alias("list-events"), ResponseTimeout("00:00:40"), Idempotent, AlwaysInterleave]
    Task<ShopAnswer<ShopEvent[]>> ListEventsAsync();

    [Alias("list-lists"), ResponseTimeout("00:00:40"), Idempotent, AlwaysInterleave]
    Task<ShopAnswer<ShopList[]>> ListCheckInListsAsync(string eventId);

    /// <summary>Returns what <see cref="StartAsync"/> would do. It changes nothing, here or in the shop.</summary>
    [Alias("preview"), ResponseTimeout("00:00:40"), Idempotent, AlwaysInterleave]
    Task<ShopAnswer<ShopPreview>> PreviewAsync(ShopChoice choice);

    /// <summary>Stores the choice. The tickets are loaded in the background, also after a crash.</summary>
    [Alias("start"), ResponseTimeout("00:00:40"), Idempotent]
    Task<ShopFailure?> StartAsync(ShopChoice choice);

    /// <summary>Starts a synchronisation for staff, even if the event is over. It does not wait for the end.</summary>
    /// <param name="readsEverything">Whether to read all orders again, which retries those with a problem.</param>
    [Alias("refresh"), ResponseTimeout("00:00:40"), Idempotent]
    Task<ShopFailure?> RefreshAsync(bool readsEverything);

    /// <summary>
    /// Reads the latest orders for a door that met an unknown code. Callers share one rate-limited request. Each limits
    /// its own wait.
    /// </summary>
    /// <returns>Whether the orders were read. False at once if the shop is not connected, or is failing.</returns>
    [Alias("catch-up"), Idempotent, AlwaysInterleave]
    Task<bool> CatchUpAsync();

    /// <summary>Stops the synchronisation. Tickets are removed in the background, also after a crash.</summary>
    /// <param name="removesTickets">Whether to delete the tickets that the connection added. Adopted ones stay.</param>
    /// <param name="keepsDevice">Whether to keep the token, so that staff can choose another event or list.</param>
    [Alias("disconnect"), ResponseTimeout("00:00:40"), Idempotent]
    Task DisconnectAsync(bool removesTickets, bool keepsDevice);

    /// <summary>Forgets everything about the shop, when the campaign is anonymised or deleted.</summary>
    [Alias("clear"), Idempotent]
    Task ClearAsync();
}
