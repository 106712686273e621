namespace Actors.Notifications;

/// <summary>Decides which of a user's devices receive a notification, and when.</summary>
internal static class DeliveryPlan
{
    /// <summary>The minimum time for which a delivery is retried, even if the message's TTL is shorter.</summary>
    private const int MinRetrySeconds = 60;

    /// <summary>
    /// Creates a delivery for each device that is switched on. Devices that have muted the sender are skipped unless
    /// the message is urgent.
    /// </summary>
    public static ImmutableArray<QueuedDelivery> CreateDeliveries(
        string user,
        UserState state,
        NotifyUser command,
        TimeSpan giveUpAfter,
        DateTimeOffset now
    )
    {
        var content = command.Content;
        var isUrgent = content.Urgency is Urgency.High;
        var expires = GetExpiry(content, command.Created, giveUpAfter);
        var priority = command switch
        {
            { IsBroadcast: true } => DeliveryPriority.Broadcast,
            { IsBulk: true } => DeliveryPriority.Bulk,
            _ => DeliveryPriority.Direct,
        };
        return
        [
            .. from device in state.Devices
            let due = isUrgent ? now : FindDeliveryTime(state, device, content.Origin, now)
            where !device.IsOff && due is not null
            select new QueuedDelivery(
                command.Id,
                user,
                device.Id,
                command.Message,
                priority,
                GetTarget(user, device),
                now,
                due > now ? DeliveryRules.GetHeldUntil(due.Value, expires) : now,
                expires
            ),
        ];
    }

    /// <summary>Returns when a device may get a message that is not urgent, or null if its sender is muted.</summary>
    public static DateTimeOffset? FindDeliveryTime(
        UserState state,
        StoredDevice device,
        string origin,
        DateTimeOffset now
    ) =>
        IsMuted(state.Preferences, origin) || IsMuted(device.Preferences, origin)
            ? null
            : GetQuietHoursEnd(state, device, now);

    /// <summary>
    /// Describes each device for the staff message history, including why its delivery was skipped. The reason
    /// cannot be computed later, because the user's preferences may have changed by then.
    /// </summary>
    public static List<NotifiedDevice> CreateDeviceSnapshots(
        List<StoredDevice> devices,
        ImmutableArray<QueuedDelivery> plan
    ) =>
        devices.ConvertAll(device => new NotifiedDevice(
            device.Id,
            device.Name ?? device.Label,
            device switch
            {
                _ when plan.Any(delivery => delivery.Device == device.Id) => null,
                { IsOff: true } => PushFate.DeviceOff,
                _ => PushFate.Muted,
            }
        ));

    /// <summary>Creates a test delivery to one device, ignoring muted senders and quiet hours.</summary>
    public static QueuedDelivery CreateTestDelivery(
        string user,
        StoredDevice device,
        string notification,
        DateTimeOffset now
    ) =>
        new(
            notification,
            user,
            device.Id,
            notification,
            DeliveryPriority.Direct,
            GetTarget(user, device),
            now,
            now,
            now + TimeSpan.FromHours(1)
        );

    /// <summary>Returns when the deliveries of a message are given up.</summary>
    public static DateTimeOffset GetExpiry(NotificationContent content, DateTimeOffset due, TimeSpan giveUpAfter)
    {
        var retryPeriod = TimeSpan.FromSeconds(Math.Clamp(content.Ttl, MinRetrySeconds, giveUpAfter.TotalSeconds));
        var retryDeadline = due + retryPeriod;
        return content.ValidTo is { } validTo && validTo < retryDeadline ? validTo : retryDeadline;
    }

    public static PushTarget GetTarget(string user, StoredDevice device)
    {
        var subscription = device.Subscription;
        return new(
            new PushQueueKey(DeviceRules.GetPushServiceOrigin(subscription), DeliveryRules.GetPartition(user)),
            subscription.Endpoint,
            subscription.P256dh.AsMemory(),
            subscription.Auth.AsMemory()
        );
    }

    /// <summary>Returns the first time from now on that is outside the user's and the device's quiet hours.</summary>
    public static DateTimeOffset GetQuietHoursEnd(UserState state, StoredDevice device, DateTimeOffset now)
    {
        // The user's quiet hours can end within the device's, and the other way round.
        var userEnd = QuietHoursRules.GetEarliestDeliveryTime(state.Preferences?.Quiet, now);
        var deviceEnd = QuietHoursRules.GetEarliestDeliveryTime(device.Preferences?.Quiet, userEnd);
        return QuietHoursRules.GetEarliestDeliveryTime(state.Preferences?.Quiet, deviceEnd);
    }

    private static bool IsMuted(PushPreferences? preferences, string origin) =>
        preferences is not null && preferences.MutedOrigins.Contains(origin, StringComparer.Ordinal);
}
