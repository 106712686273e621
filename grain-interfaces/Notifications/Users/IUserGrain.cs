namespace Actors.Notifications;

/// <summary>Owns a user's devices, notification preferences and notification list.</summary>
[Alias("actors.notifications.user")]
public interface IUserGrain : IWatchedGrain
{
    /// <summary>
    /// Adds a device, or updates the device that has the same endpoint. Removes the oldest device if the user then
    /// has more than ten.
    /// </summary>
    [Alias("subscribe-device"), Idempotent]
    Task<DeviceInfo> SubscribeDeviceAsync(SubscribeDevice command);

    /// <summary>Returns the user's devices, oldest first.</summary>
    [Alias("devices"), Idempotent]
    Task<ImmutableArray<DeviceInfo>> GetDevicesAsync();

    /// <summary>Returns whether the user has a device with this id.</summary>
    [Alias("has-device"), Idempotent]
    Task<bool> HasDeviceAsync(string device);

    /// <summary>Returns when a device may get a message that is not urgent, or null if its sender is muted.</summary>
    /// <remarks>It interleaves, because the queue that asks can be one that an erasure is waiting for.</remarks>
    [Alias("delivery-time"), Idempotent, AlwaysInterleave]
    Task<DateTimeOffset?> FindDeliveryTimeAsync(string device, string origin, DateTimeOffset now);

    /// <summary>Updates a device. Switching it off cancels its pending deliveries.</summary>
    /// <returns>The updated device, or null if it is unknown.</returns>
    [Alias("change-device"), Idempotent]
    Task<DeviceInfo?> ChangeDeviceAsync(ChangeDevice command);

    /// <summary>Removes one or all devices and cancels their pending deliveries.</summary>
    /// <param name="device">The device id, or null for all devices.</param>
    /// <returns>The number of devices removed.</returns>
    [Alias("remove-device"), AtMostOnce]
    Task<int> RemoveDevicesAsync(string? device);

    /// <summary>
    /// Removes a device, but only if it still uses the given push endpoint URL. Call it when that URL has expired or
    /// now belongs to another user.
    /// </summary>
    [Alias("device-gone"), Idempotent]
    Task RemoveStaleDeviceAsync(string device, string endpoint);

    /// <summary>
    /// Removes a device because its push service has ended the subscription. The device's ID is added to the user's
    /// list of expired devices.
    /// </summary>
    [Alias("device-expired"), Idempotent]
    Task ExpireDeviceAsync(string device, string endpoint);

    /// <summary>Returns the ids of the most recently expired devices.</summary>
    [Alias("get-expired-devices"), Idempotent]
    Task<ImmutableArray<string>> GetExpiredDevicesAsync();

    /// <summary>
    /// Returns whether one of the user's devices has this subscription's endpoint but a different <c>auth</c> secret.
    /// If so, the subscription must be rejected: it was forged by someone who knows only the endpoint URL.
    /// </summary>
    [Alias("has-other-secret"), Idempotent]
    Task<bool> HasEndpointWithDifferentSecretAsync(PushSubscription subscription);

    /// <summary>Records that the push service rejected a delivery to a device. The device stays subscribed.</summary>
    /// <remarks>A retried call counts the rejection twice. This is harmless, as the count is only displayed.</remarks>
    [Alias("device-struck"), Idempotent]
    Task RecordRejectionAsync(string device, int status);

    /// <summary>Sends a test notification to one device. Each user can send five per minute.</summary>
    [Alias("test-device"), AtMostOnce]
    Task<TestNotificationOutcome> SendTestNotificationAsync(string device, NotificationContent content);

    /// <summary>Returns the preferences that apply to all of the user's devices.</summary>
    [Alias("preferences"), Idempotent]
    Task<PushPreferences> GetPreferencesAsync();

    /// <summary>Replaces the preferences that apply to all of the user's devices.</summary>
    [Alias("set-preferences"), Idempotent]
    Task SetPreferencesAsync(PushPreferences preferences);

    /// <summary>Applies only the differences between what a form showed and what was entered in it.</summary>
    /// <returns>The new preferences, or null if they would mute too many senders.</returns>
    [Alias("edit-preferences"), Idempotent]
    Task<PushPreferences?> EditPreferencesAsync(PushPreferences shown, PushPreferences entered);

    /// <summary>
    /// Adds a notification to the user's list, queues its deliveries and notifies the user's open pages. Does nothing
    /// if the user already has a notification with this ID.
    /// </summary>
    /// <returns>
    /// The keys of the <see cref="IPushQueueGrain"/> grains that must send the deliveries. The caller must wake them.
    /// </returns>
    [Alias("notify"), Idempotent]
    Task<ImmutableArray<string>> NotifyAsync(NotifyUser command);

    /// <summary>Returns a page of notifications, newest first, without dismissed, expired and withdrawn ones.</summary>
    [Alias("list"), Idempotent]
    Task<NotificationPage> ListNotificationsAsync(ListNotifications command);

    /// <summary>Marks a notification as read or dismissed, ends its waiting deliveries and updates open pages.</summary>
    [Alias("mark"), Idempotent]
    Task<NotificationStatus> MarkNotificationAsync(string notification, NotificationMark mark);

    /// <summary>Records that a device has displayed a notification. Repeated calls keep the first timestamp.</summary>
    [Alias("shown"), Idempotent]
    Task<NotificationStatus> MarkShownAsync(string notification, string device);

    /// <summary>
    /// Adds an unread notification, pushes it, and withdraws the user's earlier notification with the same key. Does
    /// nothing if that notification has the same content, even if the user has read or dismissed it.
    /// </summary>
    /// <param name="key">What the notification is about, in at most 64 characters.</param>
    /// <returns>False if nothing changed.</returns>
    [Alias("replace"), Idempotent]
    Task<bool> ReplaceNotificationAsync(string key, NotificationContent content);

    /// <summary>
    /// Deletes the user's devices and preferences, and a batch of their notifications and deliveries. Remove the user
    /// from groups and messages first.
    /// </summary>
    /// <returns>True if nothing is left, or false if the method must be called again.</returns>
    [Alias("erase"), Idempotent]
    Task<bool> EraseAsync();

    /// <summary>Deletes the user's devices and preferences, unless the user has been active since the cutoff.</summary>
    [Alias("expire"), Idempotent]
    Task ExpireAsync(DateTimeOffset cutoff);
}
