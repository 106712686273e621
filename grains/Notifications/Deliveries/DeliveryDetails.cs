namespace Actors.Notifications;

/// <summary>
/// A delivery as the staff message history needs it: with its push service, its due time and its expiry time.
/// </summary>
internal sealed record DeliveryDetails(
    DeliveryInfo Info,
    string PushServiceOrigin,
    DateTimeOffset DueAt,
    DateTimeOffset ExpiresAt
);
