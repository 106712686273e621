namespace Actors.Notifications;

/// <summary>A notification in a user's list.</summary>
[GenerateSerializer, Immutable, Alias("actors.notifications.notification")]
public sealed record NotificationInfo(
    string Id,
    NotificationContent Content,
    DateTimeOffset Created,
    NotificationMark Mark
);
