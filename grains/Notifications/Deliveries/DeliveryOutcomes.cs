namespace Actors.Notifications;

/// <summary>Determines, for the staff message history, what happened to a notification on each device.</summary>
internal static class DeliveryOutcomes
{
    /// <summary>
    /// Returns the outcome of a notification on each device. If the user had no devices, returns a single entry whose
    /// device is null.
    /// </summary>
    /// <param name="devices">The devices that the user had when notified.</param>
    /// <param name="readAt">When the user acknowledged or dismissed the notification, or null.</param>
    public static IReadOnlyList<DevicePushOutcome> GetDeviceOutcomes(
        IReadOnlyList<NotifiedDevice> devices,
        IEnumerable<DeliveryDetails> deliveries,
        DateTimeOffset? readAt,
        DateTimeOffset now,
        bool isStopped = false
    )
    {
        var outcomes = new List<DevicePushOutcome>();
        foreach (var device in devices)
        {
            var delivery = deliveries.FirstOrDefault(candidate => candidate.Info.Device == device.Id);
            outcomes.Add(
                delivery is null ? GetOutcomeWithoutDelivery(device) : GetDeliveryOutcome(device, delivery, readAt, now)
            );
        }

        if (outcomes.Count == 0)
        {
            outcomes.Add(new(DeviceName: null, PushFate.NoDevice));
        }

        return isStopped ? outcomes.ConvertAll(Stop) : outcomes;
    }

    private static DevicePushOutcome Stop(DevicePushOutcome outcome) =>
        outcome.Fate
            is PushFate.Waiting
                or PushFate.QuietHours
                or PushFate.Retrying
                or PushFate.Expired
                or PushFate.ExpiredInQuietHours
            ? outcome with
            {
                Fate = PushFate.Stopped,
                At = null,
            }
            : outcome;

    private static DevicePushOutcome GetOutcomeWithoutDelivery(NotifiedDevice device) =>
        new(device.Name, device.Hold is PushFate.DeviceOff or PushFate.Muted ? device.Hold.Value : PushFate.Unknown);

    private static DevicePushOutcome GetDeliveryOutcome(
        NotifiedDevice device,
        DeliveryDetails delivery,
        DateTimeOffset? readAt,
        DateTimeOffset now
    )
    {
        var info = delivery.Info;
        if (
            info is { State: DeliveryState.Expired, Shown: null, Reason: ExpiryReasons.Replaced or ExpiryReasons.Muted }
        )
        {
            return new(device.Name, info.Reason is ExpiryReasons.Muted ? PushFate.Muted : PushFate.Replaced);
        }

        var isHeldUntilExpiry = delivery.DueAt == delivery.ExpiresAt;
        (PushFate Fate, DateTimeOffset? At) result = info.State switch
        {
            _ when info.Shown is not null => (PushFate.Shown, info.Shown),
            DeliveryState.Sent => (PushFate.Sent, info.LastAttempt),
            DeliveryState.Read => (PushFate.AlreadyRead, readAt),
            DeliveryState.Gone => (PushFate.Unsubscribed, info.LastAttempt),
            DeliveryState.Failed => (PushFate.Refused, info.LastAttempt),
            _ when info.LastStatus is 401 or 403 => (PushFate.KeysRefused, info.LastAttempt),
            DeliveryState.Expired when isHeldUntilExpiry => (PushFate.ExpiredInQuietHours, delivery.ExpiresAt),
            DeliveryState.Expired => (PushFate.Expired, info.LastAttempt ?? delivery.ExpiresAt),
            DeliveryState.Retrying => (PushFate.Retrying, delivery.DueAt),
            _ when delivery.DueAt > now => (PushFate.QuietHours, isHeldUntilExpiry ? null : delivery.DueAt),
            _ => (PushFate.Waiting, delivery.DueAt),
        };
        return new(device.Name, result.Fate, result.At, info.LastStatus is 0 ? null : info.LastStatus, info.Reason);
    }
}
