namespace Actors.Notifications;

/// <summary>Owns a user's devices, notification preferences and notification list.</summary>
[Alias("actors.notifications.user")]
public interface IUserGrain : IWatchedGrain
{
    /// <summary>
    /// Adds a device, or updates the device that has the same endpoint. Removes the oldest device if the user then
    /// exceeds <c>Push:MaxDevices</c>.
    /// </summary>
    [Alias("subscribe-device"), Idempotent]
    Task<DeviceInfo> SubscribeDeviceAsync(SubscribeDevice command);

    /// <summary>Returns the user's devices, oldest first.</summary>
    [Alias("devices"), Idempotent]
    Task<ImmutableArray<DeviceInfo>> GetDevicesAsync();

    /// <summary>Returns whether the user has a device with this id.</summary>
    [Alias("has-device"), Idempotent]
    Task<bool> HasDeviceAsync(string device);

    /// <summary>Updates a device. Switching it off cancels its pending deliveries.</summary>
    [Alias("change-device"), Idempotent]
    Task<DeviceOutcome> ChangeDeviceAsync(ChangeDevice command);

    /// <summary>Removes one or all devices and cancels their pending deliveries.</summary>
    /// <param name="device">The device id, or null for all devices.</param>
    /// <returns>The number of devices removed.</returns>
    [Alias("remove-device"), AtMostOnce]
    Task<int> RemoveDevicesAsync(string? device);

    /// <summary>
    /// Removes a device whose endpoint has expired or now belongs to another user. Keeps the device if it has been
    /// given a different endpoint in the meantime.
    /// </summary>
    [Alias("device-gone"), Idempotent]
    Task RemoveStaleDeviceAsync(string device, string endpoint);

    /// <summary>
    /// Removes a device whose subscription the push service has ended, like <see cref="RemoveStaleDeviceAsync"/>. Also records
    /// the device as expired, so that its browser can resubscribe without prompting the user.
    /// </summary>
    [Alias("device-expired"), Idempotent]
    Task ExpireDeviceAsync(string device, string endpoint);

    /// <summary>Returns the ids of the most recently expired devices.</summary>
    [Alias("get-expired-devices"), Idempotent]
    Task<ImmutableArray<string>> GetExpiredDevicesAsync();

    /// <summary>Returns whether a device has the same endpoint but a different <c>auth</c> secret.</summary>
    [Alias("has-other-secret"), Idempotent]
    Task<bool> HasOtherSecretAsync(PushSubscription subscription);

    /// <summary>Records that a delivery to a device was rejected. The device stays subscribed.</summary>
    /// <remarks>A retry can count a rejection twice, which is harmless because the count is only displayed.</remarks>
    [Alias("device-struck"), Idempotent]
    Task RecordRejectionAsync(string device, int status);

    /// <summary>Sends a test notification to one device. Limited to five per user and minute.</summary>
    [Alias("test-device"), AtMostOnce]
    Task<TestOutcome> TestDeviceAsync(string device, NotificationContent content);

    /// <summary>Returns the preferences that apply to all of the user's devices.</summary>
    [Alias("preferences"), Idempotent]
    Task<PushPreferences> GetPreferencesAsync();

    /// <summary>Replaces the preferences that apply to all of the user's devices.</summary>
    [Alias("set-preferences"), Idempotent]
    Task SetPreferencesAsync(PushPreferences preferences);

    /// <summary>
    /// Adds a notification to the user's list, queues its deliveries and notifies the user's open pages. Deduplicates
    /// by notification id.
    /// </summary>
    /// <returns>The keys of the push queues that the caller should wake.</returns>
    [Alias("notify"), Idempotent]
    Task<ImmutableArray<string>> NotifyAsync(NotifyUser command);

    /// <summary>Returns a page of notifications, newest first, excluding dismissed and expired ones.</summary>
    [Alias("list"), Idempotent]
    Task<NotificationPage> ListAsync(ListNotifications command);

    /// <summary>Acknowledges or dismisses a notification, and removes it from the other devices and pages.</summary>
    /// <param name="device">The device on which the user acted, or null if the request came from a page.</param>
    [Alias("mark"), Idempotent]
    Task<NotificationStatus> MarkAsync(string notification, NotificationMark mark, string? device);

    /// <summary>Records that a device has displayed a notification. Only the first time is stored.</summary>
    [Alias("shown"), Idempotent]
    Task<NotificationStatus> MarkShownAsync(string notification, string device);
}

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

/// <summary>A request to register a browser as one of the user's devices.</summary>
/// <param name="Label">The browser and operating system from the User-Agent header, at most 200 characters.</param>
/// <param name="Replaces">The id of the device whose subscription is being renewed, or null.</param>
[GenerateSerializer, Immutable, Alias("actors.notifications.subscribe")]
public sealed record SubscribeDevice(PushSubscription Subscription, string Label, string? Replaces);

/// <summary>A browser that is subscribed to a user's notifications.</summary>
/// <param name="Name">The name that the user gave the device, or null.</param>
/// <param name="Label">The browser and operating system, such as <c>Firefox, Linux</c>.</param>
/// <param name="Origin">The origin of the device's push service.</param>
/// <param name="EndpointHash">The first 16 hexadecimal digits of the endpoint's SHA-256 hash.</param>
/// <param name="LastSuccess">When the push service last accepted a message for the device, or null.</param>
/// <param name="Strikes">The number of rejected deliveries, or 0 if a later delivery succeeded.</param>
/// <param name="LastStatus">The HTTP status of the last rejection, or null if a later delivery succeeded.</param>
[GenerateSerializer, Immutable, Alias("actors.notifications.device")]
public sealed record DeviceInfo(
    string Id,
    string? Name,
    string Label,
    string Origin,
    string EndpointHash,
    DateTimeOffset Created,
    DateTimeOffset? LastSuccess,
    int Strikes,
    int? LastStatus,
    bool IsOn,
    ImmutableArray<string> MutedOrigins,
    QuietHours? Quiet
);

/// <summary>A daily period in which only urgent messages are delivered. Others are deferred until it ends.</summary>
/// <param name="From">The inclusive start, in minutes after midnight (0 to 1,439).</param>
/// <param name="To">
/// The exclusive end, in minutes after midnight (0 to 1,439). If it is less than <paramref name="From"/>, the period
/// spans midnight.
/// </param>
/// <param name="TimeZone">An IANA time zone name.</param>
[GenerateSerializer, Immutable, Alias("actors.notifications.quiet")]
public sealed record QuietHours(int From, int To, string TimeZone);

/// <summary>The muted origins and quiet hours of a user or of a single device.</summary>
[GenerateSerializer, Immutable, Alias("actors.notifications.preferences")]
public sealed record PushPreferences(ImmutableArray<string> MutedOrigins, QuietHours? Quiet);

/// <summary>A partial update of a device. Null values leave the corresponding setting unchanged.</summary>
/// <param name="Name">The new name. An empty string removes the name.</param>
/// <param name="KeepsMuted">Whether to ignore the muted origins in <paramref name="Preferences"/>.</param>
/// <param name="KeepsQuiet">Whether to ignore the quiet hours in <paramref name="Preferences"/>.</param>
[GenerateSerializer, Immutable, Alias("actors.notifications.change-device")]
public sealed record ChangeDevice(
    string Id,
    string? Name,
    bool? IsOn,
    PushPreferences? Preferences,
    bool KeepsMuted = false,
    bool KeepsQuiet = false
);

/// <summary>Sends a new notification to the user's open pages.</summary>
[GenerateSerializer, Immutable, Alias("actors.notifications.notification-push")]
public sealed record NotificationPush(NotificationInfo Notification) : Push;

/// <summary>Sends the number of unread notifications to the user's open pages.</summary>
[GenerateSerializer, Immutable, Alias("actors.notifications.unread-push")]
public sealed record UnreadPush(int Count) : Push;

/// <summary>Informs the user's open pages that a notification was acknowledged or dismissed.</summary>
[GenerateSerializer, Immutable, Alias("actors.notifications.removed-push")]
public sealed record RemovedPush(string Notification) : Push;
