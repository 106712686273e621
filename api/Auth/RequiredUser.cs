namespace Actors.Api.Auth;

/// <summary>Endpoint metadata: the caller needs a user token, which identifies a notification recipient.</summary>
/// <param name="OrDevice">Whether the token of one of the recipient's devices is also accepted.</param>
internal sealed record RequiredUser(bool OrDevice = false);
