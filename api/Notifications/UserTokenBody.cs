namespace Actors.Api.Notifications;

/// <summary>A token for a user's pages.</summary>
internal sealed record UserTokenBody(string Token, DateTimeOffset Expires);
