namespace Actors.Notifications;

/// <summary>A button on a notification.</summary>
/// <param name="Action">
/// What the button does. <c>ack</c> marks the notification as read, and <c>forget</c> dismisses it. Any other value
/// opens <paramref name="Url"/>.
/// </param>
[GenerateSerializer, Immutable, Alias("actors.notifications.action")]
public sealed record NotificationAction(string Action, string Title, string? Url);
