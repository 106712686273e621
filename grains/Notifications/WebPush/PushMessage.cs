namespace Actors.Notifications;

/// <summary>A Web Push request before encryption.</summary>
/// <param name="P256dh">The device's public key, 65 bytes.</param>
/// <param name="Auth">The device's authentication secret, 16 bytes.</param>
/// <param name="Payload">The plaintext, at most 3,993 bytes.</param>
/// <param name="TtlSeconds">How long the push service may store the message, in seconds (0 or more).</param>
/// <param name="Urgency"><c>very-low</c>, <c>low</c>, <c>normal</c> or <c>high</c>. Null means normal.</param>
/// <param name="Topic">
/// A key that makes this message replace an undelivered one with the same key, or null. At most 32 characters from A-Z,
/// a-z, 0-9, - and _.
/// </param>
public sealed record PushMessage(
    Uri Endpoint,
    byte[] P256dh,
    byte[] Auth,
    ReadOnlyMemory<byte> Payload,
    int TtlSeconds,
    string? Urgency,
    string? Topic
);
