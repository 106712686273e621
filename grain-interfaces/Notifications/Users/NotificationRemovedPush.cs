namespace Actors.Notifications;

/// <summary>A live update for open pages: a notification was read, dismissed, replaced or withdrawn.</summary>
[GenerateSerializer, Immutable, Alias("actors.notifications.removed-push")]
public sealed record NotificationRemovedPush(string Notification) : Push;
