namespace Actors.Notifications;

/// <summary>The outcome of requesting a test notification.</summary>
/// <param name="Notification">The id of the queued notification, or null if the request was rejected.</param>
[GenerateSerializer, Immutable, Alias("actors.notifications.test-outcome")]
public sealed record TestNotificationOutcome(NotificationStatus Status, string? Notification = null);
