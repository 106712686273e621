namespace Actors.Api.Auth;

/// <summary>Endpoint metadata that requires a user token.</summary>
/// <param name="OrDevice">Whether a device token is also accepted.</param>
internal sealed record RequiredUser(bool OrDevice = false);
