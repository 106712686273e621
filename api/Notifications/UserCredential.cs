namespace Actors.Api.Notifications;

/// <summary>The credential of a connection that was authenticated with a notification recipient's user token.</summary>
/// <param name="KeyGeneration">Identifies the key that signed the token.</param>
internal sealed record UserCredential(string User, DateTimeOffset ExpiresAt, int KeyGeneration) : Credential;
