namespace Actors.Notifications;

/// <summary>A delivery with the extra details that staff see in the message history.</summary>
internal sealed record TracedDelivery(DeliveryInfo Info, string Service, DateTimeOffset Due, DateTimeOffset Expires);
