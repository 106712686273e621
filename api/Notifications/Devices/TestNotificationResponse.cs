namespace Actors.Api.Notifications;

/// <summary>The response to a request for a test notification.</summary>
/// <param name="Id">The notification id.</param>
internal sealed record TestNotificationResponse(string Id);
