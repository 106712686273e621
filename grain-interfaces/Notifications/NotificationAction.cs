namespace Actors.Notifications;

/// <summary>A button on a notification.</summary>
/// <param name="Action"><c>ack</c>, <c>forget</c>, or a custom name. A custom action opens the URL.</param>
[GenerateSerializer, Immutable, Alias("actors.notifications.action")]
public sealed record NotificationAction(string Action, string Title, string? Url);
