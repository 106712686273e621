namespace Actors.Notifications;

/// <summary>A query for a page of a user's notifications.</summary>
/// <param name="IsNew">Whether to return only unread notifications.</param>
/// <param name="Before">The cursor from the previous page, or null for the first page.</param>
/// <param name="Limit">The page size.</param>
[GenerateSerializer, Immutable, Alias("actors.notifications.list")]
public sealed record ListNotifications(bool IsNew, NotificationCursor? Before, int Limit);
