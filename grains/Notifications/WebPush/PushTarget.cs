namespace Actors.Notifications;

/// <summary>How to reach a device: its delivery queue, its push endpoint URL and its encryption keys.</summary>
/// <param name="P256dh">The device's public key, 65 bytes.</param>
/// <param name="Auth">The device's authentication secret, 16 bytes.</param>
internal sealed record PushTarget(
    PushQueueKey Queue,
    string Endpoint,
    ReadOnlyMemory<byte> P256dh,
    ReadOnlyMemory<byte> Auth
);
