namespace Actors.Notifications;

/// <summary>A delivery as it is written to the queue.</summary>
internal sealed record QueuedDelivery(
    string Notification,
    string User,
    string Device,
    string Message,
    DeliveryPriority Priority,
    PushTarget Target,
    DateTimeOffset QueuedAt,
    DateTimeOffset DueAt,
    DateTimeOffset ExpiresAt
);
