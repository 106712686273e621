namespace Actors.Api.Notifications;

/// <summary>A queued test notification.</summary>
/// <param name="Id">The notification id.</param>
internal sealed record TestBody(string Id);
