namespace Actors.Notifications;

/// <summary>A delivery with its push service, due time and expiry, as read for the staff history.</summary>
internal sealed record TracedDelivery(DeliveryInfo Info, string Service, DateTimeOffset Due, DateTimeOffset Expires);
