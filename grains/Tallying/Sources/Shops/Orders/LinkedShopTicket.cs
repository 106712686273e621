namespace Actors.Tallying.Sources;

/// <summary>A shop's ticket and its current certificate, which can be revoked or erased, but not deleted.</summary>
internal sealed record LinkedShopTicket(ShopTicket Ticket, Guid Certificate);
