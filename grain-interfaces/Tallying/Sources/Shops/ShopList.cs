namespace Actors.Tallying;

/// <summary>A shop's check-in list, which says which tickets enter and how often. It maps to the main zone.</summary>
/// <param name="ProductIds">The products that it admits, or null for all.</param>
/// <param name="DateId">The date of a series that it admits, or null for all.</param>
/// <param name="DateName">That date as staff know it. The lists of a series often have the same name.</param>
/// <param name="CheckOutAt">When the shop next checks all attendees out, which it repeats daily, or null.</param>
/// <param name="Limitations">Its rules that our doors do not apply, or null if there are none.</param>
/// <param name="StartsAt">When its date of a series starts, or null.</param>
[GenerateSerializer, Immutable, Alias("actors.tallying.shop-list")]
public sealed record ShopList(
    string Id,
    string Name,
    EntryPolicy Policy = EntryPolicy.AfterExit,
    string[]? ProductIds = null,
    string? DateId = null,
    string? DateName = null,
    DateTimeOffset? CheckOutAt = null,
    ShopLimitation[]? Limitations = null,
    DateTimeOffset? StartsAt = null
);
