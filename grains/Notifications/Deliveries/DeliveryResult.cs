namespace Actors.Notifications;

/// <summary>The new state of a delivery after it was attempted or has expired.</summary>
/// <param name="WasAttempted">
/// Whether to count this result as an attempt. If false, the stored attempt count and last status stay unchanged.
/// </param>
/// <param name="Status">The HTTP status, or 0 if there was no response.</param>
/// <param name="RetryAt">The new due time.</param>
/// <param name="Reason">The push service's reason for a refusal, one of <see cref="ExpiryReasons"/>, or null.</param>
internal sealed record DeliveryResult(
    string Notification,
    string User,
    string Device,
    DeliveryState State,
    bool WasAttempted,
    int Status,
    DateTimeOffset At,
    DateTimeOffset RetryAt,
    string? Reason = null
);
