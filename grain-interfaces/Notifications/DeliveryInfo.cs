namespace Actors.Notifications;

/// <summary>The delivery of a notification to one device.</summary>
/// <param name="LastStatus">The last attempt's HTTP status: 0 without a response, null before any attempt.</param>
/// <param name="Shown">When the device confirmed that it displayed the notification, or null.</param>
[GenerateSerializer, Immutable, Alias("actors.notifications.delivery")]
public sealed record DeliveryInfo(
    string Notification,
    string User,
    string Device,
    DeliveryState State,
    int Attempts,
    int? LastStatus,
    DateTimeOffset? LastAttempt,
    DateTimeOffset? Shown
);
