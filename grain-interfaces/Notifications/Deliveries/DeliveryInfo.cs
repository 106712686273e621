namespace Actors.Notifications;

/// <summary>The delivery of a notification to one device.</summary>
/// <param name="LastStatus">
/// The HTTP status of the last attempt. 0 if the push service did not respond, and null if there has been no attempt.
/// </param>
/// <param name="Shown">When the device confirmed that it displayed the notification, or null.</param>
/// <param name="Reason">The push service's reason for a refusal, the code of a network failure, or null.</param>
[GenerateSerializer, Immutable, Alias("actors.notifications.delivery")]
public sealed record DeliveryInfo(
    string Notification,
    string User,
    string Device,
    DeliveryState State,
    int Attempts,
    int? LastStatus,
    DateTimeOffset? LastAttempt,
    DateTimeOffset? Shown,
    string? Reason = null
);
