namespace Actors.Notifications;

/// <summary>The outcome of a notification on one device. The values are persisted: do not renumber.</summary>
public enum PushFate
{
    /// <summary>The delivery records are too old to determine the outcome.</summary>
    Unknown = 0,
    NoDevice = 1,
    DeviceOff = 2,
    Muted = 3,
    QuietHours = 4,
    Waiting = 5,
    Retrying = 6,

    /// <summary>The push service accepted the message, but the device has not confirmed displaying it.</summary>
    Sent = 7,
    Shown = 8,
    Refused = 9,

    /// <summary>The push service rejects this installation's VAPID keys.</summary>
    KeysRefused = 10,
    Expired = 11,
    ExpiredInQuietHours = 12,

    /// <summary>The user acknowledged or dismissed the notification before it was sent.</summary>
    AlreadyRead = 13,
    Unsubscribed = 14,
}

/// <summary>The outcome of a notification on one device.</summary>
/// <param name="Device">The device's name when the user was notified, or null if no device is known.</param>
/// <param name="At">When the outcome occurred or, for a pending delivery, when it is due.</param>
/// <param name="Status">The push service's last HTTP status, or null.</param>
public sealed record DeviceFate(string? Device, PushFate Fate, DateTimeOffset? At = null, int? Status = null);

/// <summary>A snapshot of a device at the time its user was notified.</summary>
/// <param name="Hold">Why the delivery was skipped or deferred, or null if it was due immediately.</param>
internal sealed record NotifiedDevice(string Id, string Name, PushFate? Hold = null);

/// <summary>A delivery with its push service and its deadlines.</summary>
internal sealed record TracedDelivery(DeliveryInfo Info, string Service, DateTimeOffset Due, DateTimeOffset Expires);

/// <summary>Explains why a notification did or did not arrive.</summary>
internal static class DeliveryOutcomes
{
    /// <summary>Returns the outcome for each device, or a single placeholder entry if there are no devices.</summary>
    /// <param name="devices">The device snapshots, or null if an earlier version created the notification.</param>
    /// <param name="readAt">When the user acknowledged or dismissed the notification, or null.</param>
    public static IReadOnlyList<DeviceFate> Explain(
        IReadOnlyList<NotifiedDevice>? devices,
        IEnumerable<TracedDelivery> deliveries,
        DateTimeOffset? readAt
    )
    {
        var knownDevices = devices
            ?? deliveries.Select(delivery => new NotifiedDevice(delivery.Info.Device, delivery.Service));
        var outcomes = new List<DeviceFate>();
        foreach (var device in knownDevices)
        {
            var delivery = deliveries.FirstOrDefault(candidate => candidate.Info.Device == device.Id);
            outcomes.Add(delivery is null ? ExplainMissingDelivery(device) : ExplainDelivery(device, delivery, readAt));
        }

        if (outcomes.Count == 0)
        {
            outcomes.Add(new(Device: null, devices is null ? PushFate.Unknown : PushFate.NoDevice));
        }

        return outcomes;
    }

    private static DeviceFate ExplainMissingDelivery(NotifiedDevice device) =>
        new(device.Name, device.Hold is PushFate.DeviceOff or PushFate.Muted ? device.Hold.Value : PushFate.Unknown);

    private static DeviceFate ExplainDelivery(NotifiedDevice device, TracedDelivery delivery, DateTimeOffset? readAt)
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
            DeliveryState.Expired when readAt < delivery.Expires => (PushFate.AlreadyRead, readAt),
            _ when isHeld && delivery.Due >= delivery.Expires => (PushFate.ExpiredInQuietHours, delivery.Expires),
            DeliveryState.Expired => (PushFate.Expired, info.LastAttempt ?? delivery.Expires),
            DeliveryState.Retrying => (PushFate.Retrying, delivery.Due),
            _ => (isHeld ? PushFate.QuietHours : PushFate.Waiting, delivery.Due),
        };
        return new(device.Name, result.Fate, result.At, info.LastStatus is 0 ? null : info.LastStatus);
    }
}
