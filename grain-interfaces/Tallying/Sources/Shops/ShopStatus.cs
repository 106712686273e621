namespace Actors.Tallying;

/// <summary>The state of a campaign's connection to a shop. It contains no secrets.</summary>
/// <param name="Address">The shop's URL.</param>
/// <param name="Account">The organiser in the shop.</param>
/// <param name="SyncedAt">When the orders were last up to date.</param>
/// <param name="Failure">Why the latest attempt failed, or null if it succeeded.</param>
/// <param name="OrdersRead">The progress while loading, out of <paramref name="Orders"/>.</param>
/// <param name="ScanCursor">The position in the scan log up to which scans have been handled.</param>
[GenerateSerializer, Immutable, Alias("actors.tallying.shop-status")]
public sealed record ShopStatus(
    ShopStage Stage,
    ImmutableArray<ShopLimitation> Limitations,
    string? Address = null,
    string? Account = null,
    string? DeviceName = null,
    ShopEvent? Event = null,
    ShopList? List = null,
    DateTimeOffset? SyncedAt = null,
    ShopFailure? Failure = null,
    DateTimeOffset? RetryAt = null,
    int OrdersRead = 0,
    int Orders = 0,
    long ScanCursor = 0
);
