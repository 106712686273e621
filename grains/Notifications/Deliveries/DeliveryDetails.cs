namespace Actors.Notifications;

/// <summary>
/// A delivery with its push service, the time it is due to be sent and its expiry time, for the staff message history.
/// </summary>
internal sealed record DeliveryDetails(DeliveryInfo Info, string Service, DateTimeOffset Due, DateTimeOffset Expires);
