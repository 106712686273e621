namespace Actors.Api.Notifications;

/// <summary>A request to send a test notification to a user's devices.</summary>
internal sealed record TestPushRequest(string User);
