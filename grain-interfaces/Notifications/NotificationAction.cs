namespace Actors.Notifications;

/// <summary>A button on a notification.</summary>
/// <param name="Action">
/// <c>ack</c> marks the notification as read, and <c>forget</c> dismisses it. Any other name opens the URL.
/// </param>
[GenerateSerializer, Immutable, Alias("actors.notifications.action")]
public sealed record NotificationAction(string Action, string Title, string? Url);
