namespace Actors.Notifications;

/// <summary>A paging cursor that identifies the last notification of a page.</summary>
[GenerateSerializer, Immutable, Alias("actors.notifications.cursor")]
public sealed record NotificationCursor(DateTimeOffset Created, string Id);
