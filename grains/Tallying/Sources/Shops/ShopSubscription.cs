namespace Actors.Tallying.Sources;

/// <summary>The list that a campaign follows, and how far it has got.</summary>
/// <param name="FormerPolicy">The main zone's settings before the connection.</param>
/// <param name="AppliedPolicy">Those that the connection last left. If the zone differs, staff have edited it.</param>
/// <param name="Load">The reading of all orders, or null if none is running.</param>
/// <param name="OrderCursor">The cursor of changed orders, or null until the first load has finished.</param>
/// <param name="Fingerprint">See <see cref="ShopCatalogue.GetFingerprint"/>.</param>
[GenerateSerializer, Immutable, Alias("actors.tallying.shop-subscription")]
internal sealed record ShopSubscription(
    string Source,
    ShopChoice Choice,
    ShopEvent Event,
    ShopList List,
    ShopPolicy FormerPolicy,
    ShopPolicy AppliedPolicy,
    ImmutableDictionary<string, ShopProductType> Types,
    string Fingerprint,
    ShopLoad? Load = null,
    string? OrderCursor = null,
    long ScanCursor = 0,
    DateTimeOffset? SyncedAt = null,
    bool IsPaused = false
)
{
    private const long CursorSaveTicks = 5 * TimeSpan.TicksPerMinute;

    /// <summary>
    /// Every poll moves the cursor. Reading a few minutes again after a crash is cheaper than a write per poll.
    /// </summary>
    public bool MustBeStoredAfter(ShopSubscription previous) =>
        SyncedAt?.UtcTicks / CursorSaveTicks != previous.SyncedAt?.UtcTicks / CursorSaveTicks
        || this != previous with { OrderCursor = OrderCursor, SyncedAt = SyncedAt, List = List };

    public ImmutableArray<ShopLimitation> GetLimitations(ShopAccess access, ShopPolicy policy, EntryRules rules)
    {
        (bool Applies, ShopLimitation Limitation)[] own =
        [
            (!policy.Matches(List, rules), ShopLimitation.PolicyDiffers),
            (Types.Values.Any(type => type.TypeId is null), ShopLimitation.TooManyProducts),
            (!access.CanAnnul, ShopLimitation.CannotUndo),
        ];
        return [.. (List.Limitations ?? []).Union(own.Where(item => item.Applies).Select(item => item.Limitation))];
    }
}

/// <summary>The progress of reading all orders.</summary>
/// <param name="IsRequested">Whether staff started it. Like an import, it then adds deleted tickets again.</param>
[GenerateSerializer, Immutable, Alias("actors.tallying.shop-load")]
internal sealed record ShopLoad(bool IsRequested, string? Cursor = null, int OrdersRead = 0, int Orders = 0)
{
    /// <returns>Null after the last page.</returns>
    public ShopLoad? Advance(ShopOrderPage page)
    {
        var total = Cursor is null ? page.Total : Orders;
        return page.HasMore
            ? new(IsRequested, page.Cursor, Math.Min(total, OrdersRead + page.Orders.Count), total)
            : null;
    }
}
