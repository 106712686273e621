namespace Actors.Api.Notifications;

/// <summary>The VAPID public key that browsers need to subscribe.</summary>
/// <param name="PublicKey">An uncompressed P-256 point: 65 bytes, encoded as base64url.</param>
internal sealed record VapidPublicKeyResponse(string PublicKey);
