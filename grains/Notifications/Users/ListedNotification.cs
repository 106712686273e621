namespace Actors.Notifications;

/// <summary>A stored notification with its content and read state.</summary>
internal sealed record ListedNotification(
    StoredNotification Notification,
    ReadOnlyMemory<byte> Content,
    NotificationMark Mark,
    DateTimeOffset? MarkedAt
);
