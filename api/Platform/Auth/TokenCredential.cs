namespace Actors.Api.Auth;

/// <summary>The credential of a connection that was authenticated with an API token.</summary>
public sealed record TokenCredential(string Id) : Credential;
