namespace Actors.Api.Auth;

/// <summary>The token of a user who receives notifications.</summary>
internal sealed record UserCredential(string User, DateTimeOffset Expires) : Credential;
