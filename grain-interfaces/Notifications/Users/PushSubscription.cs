namespace Actors.Notifications;

/// <summary>A browser's subscription to its push service, as returned by the W3C Push API.</summary>
/// <param name="P256dh">The browser's public key: an uncompressed P-256 point, 65 bytes (RFC 8291, 3.1).</param>
/// <param name="Auth">The authentication secret, 16 bytes (RFC 8291, section 3.2).</param>
[GenerateSerializer, Immutable, Alias("actors.notifications.subscription")]
public sealed record PushSubscription(
    string Endpoint,
    ImmutableArray<byte> P256dh,
    ImmutableArray<byte> Auth,
    DateTimeOffset? Expires
);
