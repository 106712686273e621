using System.Buffers.Text;

namespace Actors.Notifications;

/// <summary>
/// Operations on a user's device list. The list has a maximum length, is sorted oldest first, and has at most one
/// device per push endpoint.
/// </summary>
internal static class DeviceRules
{
    /// <summary>Adds or renews a subscription.</summary>
    /// <returns>The new device list, the subscribed device, and the devices that were replaced or evicted.</returns>
    public static (
        ImmutableArray<StoredDevice> Devices,
        StoredDevice Subscribed,
        ImmutableArray<StoredDevice> Gone
    ) Subscribe(IReadOnlyList<StoredDevice> devices, SubscribeDevice command, int limit, DateTimeOffset now)
    {
        var same = devices.FirstOrDefault(device => device.Subscription.Endpoint == command.Subscription.Endpoint);
        var known = same
            ?? devices.FirstOrDefault(device => command.Replaces is not null && device.Id == command.Replaces);
        var subscribed = known is null
            ? new StoredDevice(
                NewId(),
                command.Subscription,
                command.Label,
                Name: null,
                now,
                IsOff: false,
                Preferences: null,
                Strikes: 0,
                LastStatus: null,
                LastStrike: null
            )
            : known with
            {
                Subscription = command.Subscription,
                Label = command.Label,
                Strikes = 0,
                LastStatus = null,
                LastStrike = null,
            };
        var all = known is null
            ? [.. devices, subscribed]
            : devices.Select(device => device.Id == known.Id ? subscribed : device).ToImmutableArray();

        // A renewal names the old device in command.Replaces. If a different device already has the new endpoint, that
        // device was updated above, and the old one must be removed. This happens if another tab subscribed first.
        var replaced =
            same is not null && command.Replaces is not null && command.Replaces != same.Id
                ? all.Where(device => device.Id == command.Replaces).ToImmutableArray()
                : [];
        var kept = all.RemoveRange(replaced);
        var evicted = kept.Where(device => device.Id != subscribed.Id)
            .Take(Math.Max(0, kept.Length - limit))
            .ToImmutableArray();
        return (kept.RemoveRange(evicted), subscribed, [.. replaced, .. evicted]);
    }

    public static StoredDevice ApplyChange(StoredDevice device, ChangeDevice command) =>
        device with
        {
            Name = command.Name switch
            {
                null => device.Name,
                "" => null,
                var name => name,
            },
            IsOff = command.IsOn is { } isOn ? !isOn : device.IsOff,
            Preferences = command.Preferences is { } wanted
                ? new(
                    command.KeepsMuted ? device.MutedOrigins : wanted.MutedOrigins,
                    command.KeepsQuiet ? device.Preferences?.Quiet : wanted.Quiet
                )
                : device.Preferences,
        };

    /// <param name="status">The HTTP status with which the push service rejected a message for the device.</param>
    public static StoredDevice AddStrike(StoredDevice device, int status, DateTimeOffset now) =>
        device with
        {
            Strikes = device.Strikes + 1,
            LastStatus = status,
            LastStrike = now,
        };

    public static bool HasEndpointWithDifferentSecret(StoredDevice device, PushSubscription subscription) =>
        device.Subscription.Endpoint == subscription.Endpoint
        && !CryptographicOperations.FixedTimeEquals(device.Subscription.Auth.AsSpan(), subscription.Auth.AsSpan());

    /// <param name="lastSuccess">When the push service last accepted a message for the device, or null.</param>
    public static DeviceInfo ToInfo(StoredDevice device, DateTimeOffset? lastSuccess)
    {
        var isHealthy = device.LastStrike is null || lastSuccess >= device.LastStrike;
        return new(
            device.Id,
            device.Name,
            device.Label,
            GetPushServiceOrigin(device.Subscription),
            HashEndpoint(device.Subscription.Endpoint),
            device.Created,
            lastSuccess,
            isHealthy ? 0 : device.Strikes,
            isHealthy ? null : device.LastStatus,
            !device.IsOff,
            device.MutedOrigins,
            device.Preferences?.Quiet
        );
    }

    public static string GetPushServiceOrigin(PushSubscription subscription) =>
        new Uri(subscription.Endpoint).GetLeftPart(UriPartial.Authority);

    /// <summary>
    /// Hashes a push endpoint URL. The API returns this hash instead of the URL, which must stay private. A page
    /// compares hashes to find its own browser in the device list.
    /// </summary>
    public static string HashEndpoint(string endpoint) => TextHash.ToHex(endpoint, bytes: 8);

    private static string NewId() => Base64Url.EncodeToString(RandomNumberGenerator.GetBytes(12));
}
