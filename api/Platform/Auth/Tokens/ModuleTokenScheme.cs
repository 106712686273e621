namespace Actors.Api.Auth;

/// <summary>A kind of bearer token that a module issues and verifies itself.</summary>
/// <param name="Name">The name of the OpenAPI security scheme.</param>
/// <param name="Prefix">How the tokens begin. They are not looked up as API tokens, or counted as wrong ones.</param>
public sealed record ModuleTokenScheme(string Name, string Prefix, string Description);
