namespace Actors.Api.Auth;

/// <summary>A console session.</summary>
internal sealed record SessionCredential(string Id) : Credential;
