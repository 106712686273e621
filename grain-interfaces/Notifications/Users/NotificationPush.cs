namespace Actors.Notifications;

/// <summary>A live update that carries a new notification to the user's open pages.</summary>
[GenerateSerializer, Immutable, Alias("actors.notifications.notification-push")]
public sealed record NotificationPush(NotificationInfo Notification) : Push;
