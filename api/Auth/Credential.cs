namespace Actors.Api.Auth;

/// <summary>The credential that a long-lived connection was authenticated with.</summary>
internal abstract record Credential;
