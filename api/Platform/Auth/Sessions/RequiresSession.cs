namespace Actors.Api.Auth;

/// <summary>Endpoint metadata: a console page or connection, which accepts a session cookie but not a token.</summary>
internal sealed record RequiresSession;
