namespace Actors.Notifications;

/// <summary>The queue, endpoint and encryption keys used to reach a device.</summary>
/// <param name="P256dh">The device's public key, 65 bytes.</param>
/// <param name="Auth">The device's authentication secret, 16 bytes.</param>
internal sealed record PushTarget(
    PushQueueKey Queue,
    string Endpoint,
    ReadOnlyMemory<byte> P256dh,
    ReadOnlyMemory<byte> Auth
);
