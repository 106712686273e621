namespace Actors.Api.Auth;

/// <summary>Endpoint metadata: the caller needs this scope or the admin scope.</summary>
internal sealed record RequiredScope(string Scope);
