namespace Actors.Notifications;

/// <summary>A user: his devices, what he wants to hear of, and his list of notifications.</summary>
[Alias("actors.notifications.user")]
public interface IUserGrain : IWatchedGrain
{
    /// <summary>Adds a device, or brings the one with this endpoint up to date. Beyond the limit the oldest goes.</summary>
    [Alias("subscribe-device")]
    Task<DeviceInfo> SubscribeDeviceAsync(SubscribeDevice command);

    /// <summary>His devices, the oldest first.</summary>
    [Alias("devices")]
    Task<ImmutableArray<DeviceInfo>> GetDevicesAsync();

    [Alias("has-device")]
    Task<bool> HasDeviceAsync(string device);

    [Alias("change-device")]
    Task<DeviceOutcome> ChangeDeviceAsync(ChangeDevice command);

    /// <summary>Removes a device, or all when null; how many. What was not sent to it yet is gone.</summary>
    [Alias("remove-device"), AtMostOnce]
    Task<int> RemoveDevicesAsync(string? device);

    /// <summary>An endpoint has ended or belongs to another user now; a device that has another endpoint by now stays.</summary>
    [Alias("device-gone")]
    Task DeviceGoneAsync(string device, string endpoint);

    /// <summary>As <see cref="DeviceGoneAsync"/>, for an endpoint that its push service dropped: its page may renew it without asking.</summary>
    [Alias("device-expired")]
    Task DeviceExpiredAsync(string device, string endpoint);

    /// <summary>The ids of the devices that expired last.</summary>
    [Alias("get-expired-devices")]
    Task<ImmutableArray<string>> GetExpiredDevicesAsync();

    /// <summary>Whether a device has this endpoint with another <c>auth</c> secret.</summary>
    [Alias("has-other-secret")]
    Task<bool> HasOtherSecretAsync(PushSubscription subscription);

    /// <summary>A push service refused something for a device, which stays.</summary>
    [Alias("device-struck")]
    Task DeviceStruckAsync(string device, int status);

    /// <summary>Sends a notification to one device, to see whether it arrives.</summary>
    [Alias("test-device"), AtMostOnce]
    Task<TestOutcome> TestDeviceAsync(string device, NotificationContent content);

    [Alias("preferences")]
    Task<PushPreferences> GetPreferencesAsync();

    [Alias("set-preferences")]
    Task SetPreferencesAsync(PushPreferences preferences);

    /// <summary>Puts a notification on his list, once, queues what is to be sent, and tells his open pages. Answers with the queues that have something to send.</summary>
    [Alias("notify")]
    Task<ImmutableArray<string>> NotifyAsync(NotifyUser command);

    [Alias("list")]
    Task<NotificationPage> ListAsync(ListNotifications command);

    /// <summary>What he did with a notification; it disappears from his other devices and pages.</summary>
    [Alias("mark")]
    Task<NotificationStatus> MarkAsync(string notification, NotificationMark mark, string? device);

    [Alias("shown")]
    Task<NotificationStatus> ShownAsync(string notification, string device);
}

/// <summary>A browser's subscription at its push service, as PushSubscription gives it.</summary>
/// <param name="P256dh">Its public key: 65 bytes, an uncompressed point of P-256 (RFC 8291, section 3.1).</param>
/// <param name="Auth">Its secret: 16 bytes (RFC 8291, section 3.2).</param>
[GenerateSerializer, Immutable, Alias("actors.notifications.subscription")]
public sealed record PushSubscription(
    string Endpoint,
    ImmutableArray<byte> P256dh,
    ImmutableArray<byte> Auth,
    DateTimeOffset? Expires
);

/// <summary>A browser that a user wants to be told by.</summary>
/// <param name="Label">What browser it is, from its own words, at most 200 characters.</param>
[GenerateSerializer, Immutable, Alias("actors.notifications.subscribe")]
public sealed record SubscribeDevice(PushSubscription Subscription, string Label, string? Replaces);

/// <summary>A device of a user.</summary>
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

/// <summary>Hours of the day at which only what is urgent comes; the rest waits until they end.</summary>
/// <param name="From">The first minute of the day, 0 to 1,439.</param>
/// <param name="To">The first minute after them, 0 to 1,439; before <paramref name="From"/> they go over midnight.</param>
[GenerateSerializer, Immutable, Alias("actors.notifications.quiet")]
public sealed record QuietHours(int From, int To, string TimeZone);

/// <summary>What a user wants; for all his devices, or for one.</summary>
[GenerateSerializer, Immutable, Alias("actors.notifications.preferences")]
public sealed record PushPreferences(ImmutableArray<string> MutedOrigins, QuietHours? Quiet);

/// <summary>What is to change in a device; null leaves it as it is.</summary>
/// <param name="KeepsMuted">Whether the services that are muted stay as they are, whatever <paramref name="Preferences"/> say.</param>
[GenerateSerializer, Immutable, Alias("actors.notifications.change-device")]
public sealed record ChangeDevice(
    string Id,
    string? Name,
    bool? IsOn,
    PushPreferences? Preferences,
    bool KeepsMuted = false,
    bool KeepsQuiet = false
);

/// <summary>There is a notification for the user.</summary>
[GenerateSerializer, Immutable, Alias("actors.notifications.notification-push")]
public sealed record NotificationPush(NotificationInfo Notification) : Push;

/// <summary>With how many notifications the user did nothing yet.</summary>
[GenerateSerializer, Immutable, Alias("actors.notifications.unread-push")]
public sealed record UnreadPush(int Count) : Push;

/// <summary>The user did something with a notification.</summary>
[GenerateSerializer, Immutable, Alias("actors.notifications.removed-push")]
public sealed record RemovedPush(string Notification) : Push;
