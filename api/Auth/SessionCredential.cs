namespace Actors.Api.Auth;

/// <summary>The credential of a connection that was authenticated with a console session.</summary>
internal sealed record SessionCredential(string Id) : Credential;
