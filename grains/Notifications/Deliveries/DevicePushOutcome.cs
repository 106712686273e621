namespace Actors.Notifications;

/// <summary>The outcome of a notification on one device.</summary>
/// <param name="DeviceName">The device's name when the user was notified, or null if no device is known.</param>
/// <param name="Fate">What happened to the notification on this device.</param>
/// <param name="At">
/// When the outcome occurred or, for a pending delivery, when it is due. Null if it expires before the quiet hours end.
/// </param>
/// <param name="Status">The push service's last HTTP status, or null.</param>
/// <param name="Reason">The push service's reason for a refusal, the code of a network failure, or null.</param>
public sealed record DevicePushOutcome(
    string? DeviceName,
    PushFate Fate,
    DateTimeOffset? At = null,
    int? Status = null,
    string? Reason = null
);
