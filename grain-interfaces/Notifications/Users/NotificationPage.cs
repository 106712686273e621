namespace Actors.Notifications;

/// <summary>A page of a user's notifications, newest first.</summary>
/// <param name="Unread">The user's total number of unread notifications, capped at 1,000.</param>
/// <param name="Next">The cursor for the next page, or null on the last page.</param>
[GenerateSerializer, Immutable, Alias("actors.notifications.page")]
public sealed record NotificationPage(ImmutableArray<NotificationInfo> Items, int Unread, NotificationCursor? Next);
