namespace Actors.Tallying.Sources;

/// <summary>An order with all its tickets, including cancelled ones. Missing details are empty strings.</summary>
/// <param name="Note">See <see cref="ShopProduct.Note"/>.</param>
/// <param name="IsUnreadable">Whether one of its tickets could not be read, or only in part.</param>
public sealed record ShopOrder(
    string Code,
    string BuyerName,
    string BuyerEmail,
    IReadOnlyList<ShopTicket> Tickets,
    string? Note = null,
    bool IsUnreadable = false
)
{
    /// <summary>Returns the order with nothing but the states of its tickets.</summary>
    internal ShopOrder ToPartial() =>
        this with
        {
            Tickets = [.. Tickets.Select(ticket => ShopTicket.CreatePartial(ticket.Id, ticket.Barcode, ticket.State))],
        };
}

/// <summary>A page of orders.</summary>
/// <param name="Cursor">Where to continue, also much later or as another device. Only the adapter reads it.</param>
/// <param name="HasMore">False if the orders are up to date after this page.</param>
/// <param name="Total">On the first page of all orders, their number.</param>
public sealed record ShopOrderPage(IReadOnlyList<ShopOrder> Orders, string Cursor, bool HasMore, int Total);
