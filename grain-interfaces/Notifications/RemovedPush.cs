namespace Actors.Notifications;

/// <summary>A live update that tells the user's open pages that a notification was read or dismissed.</summary>
[GenerateSerializer, Immutable, Alias("actors.notifications.removed-push")]
public sealed record RemovedPush(string Notification) : Push;
