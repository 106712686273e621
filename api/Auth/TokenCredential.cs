namespace Actors.Api.Auth;

/// <summary>An API token.</summary>
internal sealed record TokenCredential(string Id) : Credential;
