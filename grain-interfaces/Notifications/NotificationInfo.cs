namespace Actors.Notifications;

/// <summary>A notification in a user's list.</summary>
/// <param name="MarkedAt">When the user first acknowledged or dismissed it, or null if it is unread.</param>
[GenerateSerializer, Immutable, Alias("actors.notifications.notification")]
public sealed record NotificationInfo(
    string Id,
    NotificationContent Content,
    DateTimeOffset Created,
    NotificationMark Mark,
    DateTimeOffset? MarkedAt
);
