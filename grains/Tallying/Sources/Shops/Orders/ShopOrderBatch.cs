namespace Actors.Tallying.Sources;

/// <summary>Some orders, and what is needed to understand them.</summary>
/// <param name="Types">See <see cref="ShopTypePlan.Types"/>.</param>
/// <param name="AddsDeleted">See <see cref="ShopLoad.IsRequested"/>.</param>
internal sealed record ShopOrderBatch(
    ShopLink Link,
    ShopCatalogue Catalogue,
    ImmutableDictionary<string, ShopProductType> Types,
    IReadOnlyList<ShopOrder> Orders,
    bool AddsDeleted
)
{
    /// <summary>Returns the ID of a ticket's type, an empty string for none, or null if that is unknown.</summary>
    public string? FindType(ShopTicket ticket) =>
        Catalogue.FindProduct(ticket) is { } product
        && Types.TryGetValue(ShopTypePlan.GetKey(Link.Source, product), out var type)
            ? type.TypeId ?? ""
            : null;
}
