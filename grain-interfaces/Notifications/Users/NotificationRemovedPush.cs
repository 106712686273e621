namespace Actors.Notifications;

/// <summary>A live update for the user's open pages: the notification with this ID was read or dismissed.</summary>
[GenerateSerializer, Immutable, Alias("actors.notifications.removed-push")]
public sealed record NotificationRemovedPush(string Notification) : Push;
