namespace Actors.Tallying;

/// <summary>What following a check-in list would do. The ticket counts cover only the orders that were read.</summary>
/// <param name="Orders">The number of all orders of the event.</param>
/// <param name="OrdersRead">How many of them were read. A large event is only sampled.</param>
/// <param name="Valid">The tickets that would enter.</param>
/// <param name="Refused">The tickets that would be blocked, for example because they are unpaid.</param>
/// <param name="Existing">How many of the valid and refused tickets the campaign already has.</param>
/// <param name="Skipped">The tickets for other products or dates, which would not be loaded.</param>
[GenerateSerializer, Immutable, Alias("actors.tallying.shop-preview")]
public sealed record ShopPreview(
    ShopEvent Event,
    ShopList List,
    ImmutableArray<ShopTypePreview> Types,
    int Orders,
    int OrdersRead,
    int Valid,
    int Refused,
    int Existing,
    int Skipped,
    ImmutableArray<ShopLimitation> Limitations
);

/// <summary>The ticket type that a product would get.</summary>
[GenerateSerializer, Immutable, Alias("actors.tallying.shop-type-preview")]
public sealed record ShopTypePreview(string Name, bool IsNew, int Tickets);
