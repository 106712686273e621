namespace Actors.Notifications;

/// <summary>The outcome of updating a device.</summary>
/// <param name="Device">The updated device, or null if the update failed.</param>
[GenerateSerializer, Immutable, Alias("actors.notifications.device-outcome")]
public sealed record ChangeDeviceOutcome(NotificationStatus Status, DeviceInfo? Device = null);
