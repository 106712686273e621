namespace Actors.Notifications;

/// <summary>What became of a notification on a device, and why. Numbers are stored: never renumber.</summary>
public enum PushFate
{
    /// <summary>The records are too old to tell.</summary>
    Unknown = 0,
    NoDevice = 1,
    DeviceOff = 2,
    Muted = 3,
    QuietHours = 4,
    Waiting = 5,
    Retrying = 6,

    /// <summary>The push service took it; the device has not confirmed it.</summary>
    Sent = 7,
    Shown = 8,
    Refused = 9,

    /// <summary>The push service refuses this server's keys.</summary>
    KeysRefused = 10,
    Expired = 11,
    ExpiredInQuietHours = 12,

    /// <summary>The user dealt with it before it was sent.</summary>
    AlreadyRead = 13,
    Unsubscribed = 14,
}

/// <summary>What became of a notification on one device.</summary>
/// <param name="Device">Its name at the time; null where there was none.</param>
/// <param name="At">When that happened; for what waits, when it is due.</param>
/// <param name="Status">The push service's last HTTP status, or null.</param>
public sealed record DeviceFate(string? Device, PushFate Fate, DateTimeOffset? At = null, int? Status = null);

/// <summary>A device as it was when its user was notified.</summary>
/// <param name="Hold">What kept the notification from going there at once, or null.</param>
internal sealed record NotifiedDevice(string Id, string Name, PushFate? Hold = null);

/// <summary>A delivery with its push service and its deadlines.</summary>
internal sealed record TracedDelivery(DeliveryInfo Info, string Service, DateTimeOffset Due, DateTimeOffset Expires);

/// <summary>Explains why a notification did or did not arrive.</summary>
internal static class Fates
{
    /// <param name="devices">Null for notifications of versions that did not record them.</param>
    /// <param name="read">When the user dealt with it, or null.</param>
    public static IReadOnlyList<DeviceFate> Of(
        IReadOnlyList<NotifiedDevice>? devices,
        IEnumerable<TracedDelivery> deliveries,
        DateTimeOffset? read
    ) =>
        [
            .. (devices ?? deliveries.Select(delivery => new NotifiedDevice(delivery.Info.Device, delivery.Service)))
                .Select(device =>
                    deliveries.FirstOrDefault(delivery => delivery.Info.Device == device.Id) is { } found
                        ? Of(device, found, read)
                        : new(
                            device.Name,
                            device.Hold is PushFate.DeviceOff or PushFate.Muted ? device.Hold.Value : PushFate.Unknown
                        )
                )
                .DefaultIfEmpty(new(Device: null, devices is null ? PushFate.Unknown : PushFate.NoDevice)),
        ];

    private static DeviceFate Of(NotifiedDevice device, TracedDelivery delivery, DateTimeOffset? read)
    {
        var info = delivery.Info;
        var isHeld = device.Hold is PushFate.QuietHours && info.Attempts == 0;
        (PushFate Fate, DateTimeOffset? At) result = info.State switch
        {
            _ when info.Shown is not null => (PushFate.Shown, info.Shown),
            DeliveryState.Sent => (PushFate.Sent, info.LastAttempt),
            DeliveryState.Gone => (PushFate.Unsubscribed, info.LastAttempt),
            DeliveryState.Failed => (PushFate.Refused, info.LastAttempt),
            _ when info.LastStatus is 401 or 403 => (PushFate.KeysRefused, info.LastAttempt),
            DeliveryState.Expired when read < delivery.Expires => (PushFate.AlreadyRead, read),
            _ when isHeld && delivery.Due >= delivery.Expires => (PushFate.ExpiredInQuietHours, delivery.Expires),
            DeliveryState.Expired => (PushFate.Expired, info.LastAttempt ?? delivery.Expires),
            DeliveryState.Retrying => (PushFate.Retrying, delivery.Due),
            _ => (isHeld ? PushFate.QuietHours : PushFate.Waiting, delivery.Due),
        };
        return new(device.Name, result.Fate, result.At, info.LastStatus is 0 ? null : info.LastStatus);
    }
}
