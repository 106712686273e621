namespace Actors.Api.Auth;

/// <summary>A staff role and the scopes that it grants.</summary>
/// <param name="Name">The name that is stored with accounts, and used in the Oidc:Roles setting.</param>
public sealed record Role(string Name, LocalizableText Description, params string[] GrantedScopes);
