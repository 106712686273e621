namespace Actors.Notifications;

/// <summary>A delivery with its due time and expiry time, for the message history.</summary>
internal sealed record DeliveryDetails(DeliveryInfo Info, DateTimeOffset DueAt, DateTimeOffset ExpiresAt);
