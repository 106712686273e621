namespace Actors.Notifications;

/// <summary>Informs the user's open pages that a notification was acknowledged or dismissed.</summary>
[GenerateSerializer, Immutable, Alias("actors.notifications.removed-push")]
public sealed record RemovedPush(string Notification) : Push;
