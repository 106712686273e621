namespace Actors.Notifications;

/// <summary>Sends a new notification to the user's open pages.</summary>
[GenerateSerializer, Immutable, Alias("actors.notifications.notification-push")]
public sealed record NotificationPush(NotificationInfo Notification) : Push;
