namespace Actors.Api.Notifications;

/// <summary>The notification recipient who made a request, authenticated by a user token or a device token.</summary>
/// <param name="Device">The device id for a device token, or null for a user token.</param>
/// <param name="ExpiresAt">When the token expires. Null for a device token, which lasts as long as the device.</param>
/// <param name="KeyGeneration">Identifies the key that signed the token.</param>
public sealed record UserCaller(string User, string? Device, DateTimeOffset? ExpiresAt, int KeyGeneration);
