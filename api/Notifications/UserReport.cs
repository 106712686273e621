namespace Actors.Api.Notifications;

/// <summary>A user's devices, preferences, groups and scheduled messages, as shown to staff.</summary>
/// <param name="ExpiredDevices">The number of former devices whose subscriptions the push service ended.</param>
/// <param name="Scheduled">Messages that are not due yet.</param>
internal sealed record UserReport(
    string Id,
    IReadOnlyList<DeviceResponse> Devices,
    int ExpiredDevices,
    NotificationPreferencesResponse Preferences,
    IReadOnlyList<GroupMembership> Groups,
    IReadOnlyList<ListedMessage> Scheduled
);
