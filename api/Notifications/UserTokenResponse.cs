namespace Actors.Api.Notifications;

/// <summary>A short-lived token that lets a user's browser manage their devices and notifications.</summary>
public sealed record UserTokenResponse(string Token, DateTimeOffset Expires);
