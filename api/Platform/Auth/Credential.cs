namespace Actors.Api.Auth;

/// <summary>The credential with which a long-lived connection, such as a WebSocket, was authenticated.</summary>
public abstract record Credential;
