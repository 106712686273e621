namespace Actors.Notifications;

/// <summary>A delivery with the extra details that staff see in the message history.</summary>
internal sealed record DeliveryDetails(DeliveryInfo Info, string Service, DateTimeOffset Due, DateTimeOffset Expires);
