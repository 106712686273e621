namespace Actors.Notifications;

/// <summary>A delivery with its push service and its deadlines.</summary>
internal sealed record TracedDelivery(DeliveryInfo Info, string Service, DateTimeOffset Due, DateTimeOffset Expires);
