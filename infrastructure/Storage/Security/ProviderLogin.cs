namespace Actors.Storage;

/// <summary>The login at the OpenID Connect provider that opened a session.</summary>
/// <param name="IdToken">The ID token of the login. It is sent back to the provider at sign-out.</param>
/// <param name="Sid">The provider's session id, if it sends one.</param>
/// <param name="AuthTime">When the user authenticated, in Unix seconds on the provider's clock.</param>
public sealed record ProviderLogin(string IdToken, string? Sid, long AuthTime);
