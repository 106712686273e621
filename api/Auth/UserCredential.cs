namespace Actors.Api.Auth;

/// <summary>The credential of a connection that was authenticated with a notification recipient's user token.</summary>
internal sealed record UserCredential(string User, DateTimeOffset ExpiresAt) : Credential;
