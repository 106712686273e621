namespace Actors.Notifications;

/// <summary>A live update that carries the number of unread notifications to the user's open pages.</summary>
[GenerateSerializer, Immutable, Alias("actors.notifications.unread-push")]
public sealed record UnreadCountPush(int Count) : Push;
