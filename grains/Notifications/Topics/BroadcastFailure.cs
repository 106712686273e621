namespace Actors.Notifications;

/// <summary>The public devices that a message has not reached for the same reason.</summary>
/// <param name="At">When the first of them failed or is attempted again.</param>
/// <param name="Status">The push service's last HTTP status, or null.</param>
/// <param name="Reason">Why the last attempt failed, or null.</param>
public sealed record BroadcastFailure(long Devices, PushFate Fate, DateTimeOffset At, int? Status, string? Reason);
