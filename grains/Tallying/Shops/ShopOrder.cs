namespace Actors.Tallying;

/// <summary>An order with all its tickets, including cancelled ones. Missing details are empty strings.</summary>
/// <param name="Note">See <see cref="ShopProduct.Note"/>.</param>
/// <param name="IsUnreadable">Whether the adapter understood nothing but the code.</param>
public sealed record ShopOrder(
    string Code,
    string BuyerName,
    string BuyerEmail,
    IReadOnlyList<ShopTicket> Tickets,
    string? Note = null,
    bool IsUnreadable = false
);

/// <summary>A page of orders.</summary>
/// <param name="Cursor">Where to continue, also much later or as another device. Only the adapter reads it.</param>
/// <param name="HasMore">False if the orders are up to date after this page.</param>
/// <param name="Total">On the first page of all orders, their number.</param>
public sealed record ShopOrderPage(IReadOnlyList<ShopOrder> Orders, string Cursor, bool HasMore, int Total);
