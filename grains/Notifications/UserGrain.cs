namespace Actors.Notifications;

/// <inheritdoc cref="IUserGrain"/>
internal sealed partial class UserGrain(
    [PersistentState("user")] IPersistentState<UserState> state,
    NotificationStore notifications,
    DeliveryStore deliveries,
    MessageStore messages,
    IOptions<PushOptions> options,
    TimeProvider time,
    ILogger<UserGrain> logger
) : Grain, IUserGrain
{
    private const int MaxUnreadCount = 1_000;

    private readonly PushOptions _options = options.Value;
    private readonly Watchers _watchers = new(time, logger);

    private string User => this.GetPortalId();

    public Task<PushPreferences> GetPreferencesAsync() =>
        Task.FromResult(state.State.Preferences ?? new PushPreferences([], Quiet: null));

    public Task SetPreferencesAsync(PushPreferences preferences) =>
        this.StoreAsync(state, state.State with { Preferences = preferences });

    public async Task<ImmutableArray<string>> NotifyAsync(NotifyUser command)
    {
        var plan = DeliveryPlan.CreateDeliveries(User, state.State, command, _options.GiveUpAfter, time.GetUtcNow());
        var notification = new StoredNotification(
            User,
            command.Id,
            command.Message,
            command.Created,
            command.Content.ValidTo,
            DeliveryPlan.Explain(state.State.Devices, plan)
        );
        if (await notifications.AddAsync(notification, plan, CancellationToken.None))
        {
            await NotifyConnectionsAsync(
                new NotificationPush(
                    new NotificationInfo(
                        command.Id,
                        command.Content,
                        command.Created,
                        NotificationMark.None,
                        MarkedAt: null
                    )
                )
            );
        }

        // Return the queues for a duplicate too, because the first call may have failed before they were woken.
        return GetQueueKeys(plan);
    }

    public async Task<NotificationPage> ListAsync(ListNotifications command)
    {
        var now = time.GetUtcNow();
        var listed = await notifications.ListAsync(
            User,
            command.IsNew,
            command.Before,
            now,
            command.Limit + 1,
            CancellationToken.None
        );
        ImmutableArray<NotificationInfo> page = [.. listed.Take(command.Limit).Select(Describe)];
        var next = listed.Length > command.Limit ? new NotificationCursor(page[^1].Created, page[^1].Id) : null;
        return new(page, await CountUnreadAsync(), next);
    }

    public async Task<NotificationStatus> MarkAsync(string notification, NotificationMark mark, string? device)
    {
        var now = time.GetUtcNow();
        var sent = await deliveries.ListAsync(notification, _options.MaxDevices * 2, CancellationToken.None);
        var mine = sent.Where(delivery => delivery.User == User).ToList();
        var removals = DeliveryPlan.CreateRemovals(
            User,
            state.State,
            notification,
            mine,
            device,
            _options.GiveUpAfter,
            now
        );
        var previousMark = await notifications.MarkAsync(
            User,
            notification,
            mark,
            now,
            removals,
            CancellationToken.None
        );
        if (previousMark is null)
        {
            return NotificationStatus.Unknown;
        }

        if (mark > previousMark)
        {
            GrainFactory.WakeQueues(GetQueueKeys(removals));
            await NotifyConnectionsAsync(new RemovedPush(notification));
        }

        return NotificationStatus.Done;
    }

    public async Task<NotificationStatus> MarkShownAsync(string notification, string device) =>
        await deliveries.MarkShownAsync(notification, device, time.GetUtcNow(), CancellationToken.None)
            ? NotificationStatus.Done
            : NotificationStatus.Unknown;

    public async Task<Guid> WatchAsync(IPushObserver observer, Guid known)
    {
        _watchers.Add(observer);
        if (known != _watchers.ActivationId)
        {
            await observer.OnPushAsync(new UnreadPush(await CountUnreadAsync()));
        }

        return _watchers.ActivationId;
    }

    public Task UnwatchAsync(IPushObserver observer)
    {
        _watchers.Remove(observer);
        return Task.CompletedTask;
    }

    private static NotificationInfo Describe(ListedNotification listed) =>
        new(
            listed.Notification.Id,
            ContentCodec.Decode(listed.Content),
            listed.Notification.Created,
            listed.Mark,
            listed.MarkedAt
        );

    private static ImmutableArray<string> GetQueueKeys(ImmutableArray<NewDelivery> plan) =>
        [.. plan.Select(delivery => delivery.Target.Queue.ToString()).Distinct(StringComparer.Ordinal)];

    private ValueTask<int> CountUnreadAsync() =>
        notifications.CountUnreadAsync(User, time.GetUtcNow(), MaxUnreadCount, CancellationToken.None);

    /// <summary>Sends a push and the unread count to open pages. Skips the count query if no page is open.</summary>
    private async Task NotifyConnectionsAsync(Push push)
    {
        if (_watchers.Any)
        {
            await _watchers.NotifyAsync(push);
            await _watchers.NotifyAsync(new UnreadPush(await CountUnreadAsync()));
        }
    }
}

/// <summary>The persisted state of <see cref="UserGrain"/>.</summary>
[GenerateSerializer, Alias("actors.notifications.user-state")]
internal sealed record UserState
{
    /// <summary>The devices, oldest first. Limited by <see cref="PushOptions.MaxDevices"/>.</summary>
    [Id(0)]
    public List<StoredDevice> Devices { get; set; } = [];

    [Id(1)]
    public PushPreferences? Preferences { get; set; }

    /// <summary>The ids of the most recent devices whose subscriptions the push service ended.</summary>
    [Id(2)]
    public List<string>? Expired { get; set; }
}

/// <summary>A device in the persisted user state.</summary>
/// <param name="Id">A random id that is never reused.</param>
/// <param name="Strikes">The number of rejected deliveries recorded since the device last subscribed.</param>
/// <param name="LastStatus">The HTTP status of the last rejection, or null.</param>
/// <param name="LastStrike">The time of the last rejection, or null.</param>
[GenerateSerializer, Immutable, Alias("actors.notifications.stored-device")]
internal sealed record StoredDevice(
    string Id,
    PushSubscription Subscription,
    string Label,
    string? Name,
    DateTimeOffset Created,
    bool IsOff,
    PushPreferences? Preferences,
    int Strikes,
    int? LastStatus,
    DateTimeOffset? LastStrike
)
{
    /// <summary>The portal services that are muted on this device.</summary>
    public ImmutableArray<string> MutedOrigins => Preferences?.MutedOrigins ?? [];
}

/// <summary>Decides which of a user's devices receive a notification, and when.</summary>
internal static class DeliveryPlan
{
    /// <summary>A message with a shorter TTL, including 0, is still retried for this long.</summary>
    private const int MinRetrySeconds = 60;

    /// <summary>Creates a delivery for each device that is switched on and has not muted the origin.</summary>
    public static ImmutableArray<NewDelivery> CreateDeliveries(
        string user,
        UserState state,
        NotifyUser command,
        TimeSpan giveUpAfter,
        DateTimeOffset now
    )
    {
        var content = command.Content;
        var isUrgent = content.Urgency is Urgency.High;
        var retryPeriod = TimeSpan.FromSeconds(Math.Clamp(content.Ttl, MinRetrySeconds, giveUpAfter.TotalSeconds));
        var retryDeadline = command.Created + retryPeriod;
        var expires = content.ValidTo is { } validTo && validTo < retryDeadline ? validTo : retryDeadline;
        return
        [
            .. from device in state.Devices
            let isMuted = IsMuted(state.Preferences, content.Origin) || IsMuted(device.Preferences, content.Origin)
            where !device.IsOff && (isUrgent || !isMuted)
            let due = isUrgent ? now : GetQuietHoursEnd(state, device, now)
            select new NewDelivery(
                command.Id,
                user,
                device.Id,
                DeliveryKind.Show,
                command.Message,
                command.IsBulk ? DeliveryPriority.Bulk : DeliveryPriority.Direct,
                GetTarget(user, device),
                now,
                due,
                expires
            ),
        ];
    }

    /// <summary>
    /// Returns why a plan skips or defers each device. The result is stored, because the preferences can change later.
    /// </summary>
    public static List<NotifiedDevice> Explain(List<StoredDevice> devices, ImmutableArray<NewDelivery> plan) =>
        devices.ConvertAll(device => new NotifiedDevice(
            device.Id,
            device.Name ?? device.Label,
            plan.FirstOrDefault(delivery => delivery.Device == device.Id) switch
            {
                null => device.IsOff ? PushFate.DeviceOff : PushFate.Muted,
                var delivery => delivery.Due > delivery.Queued ? PushFate.QuietHours : null,
            }
        ));

    /// <summary>Creates a test delivery to one device, ignoring muted origins and quiet hours.</summary>
    public static NewDelivery CreateTestDelivery(
        string user,
        StoredDevice device,
        string notification,
        DateTimeOffset now
    ) =>
        new(
            notification,
            user,
            device.Id,
            DeliveryKind.Show,
            notification,
            DeliveryPriority.Direct,
            GetTarget(user, device),
            now,
            now,
            now + TimeSpan.FromHours(1)
        );

    /// <summary>Creates the silent pushes that remove a notification from the other devices that received it.</summary>
    public static ImmutableArray<NewDelivery> CreateRemovals(
        string user,
        UserState state,
        string notification,
        IReadOnlyList<DeliveryInfo> sent,
        string? actingDevice,
        TimeSpan giveUpAfter,
        DateTimeOffset now
    ) =>
        [
            .. from delivery in sent
            where delivery.State is DeliveryState.Sent && delivery.Device != actingDevice
            let device = state.Devices.FirstOrDefault(device => device.Id == delivery.Device)
            where
                device is { IsOff: false } && DeliveryRules.AllowsSilentPush(device.Subscription.Endpoint, device.Label)
            select new NewDelivery(
                notification,
                user,
                device.Id,
                DeliveryKind.Remove,
                NotificationIds.GetMessageId(notification),
                DeliveryPriority.Direct,
                GetTarget(user, device),
                now,
                now,
                now + giveUpAfter
            ),
        ];

    public static PushTarget GetTarget(string user, StoredDevice device)
    {
        var subscription = device.Subscription;
        return new(
            new PushQueueKey(Devices.GetOrigin(subscription), DeliveryRules.GetPartition(user)),
            subscription.Endpoint,
            subscription.P256dh.AsMemory(),
            subscription.Auth.AsMemory()
        );
    }

    private static DateTimeOffset GetQuietHoursEnd(UserState state, StoredDevice device, DateTimeOffset now)
    {
        var userEnd = QuietHoursRules.GetEnd(state.Preferences?.Quiet, now);
        var deviceEnd = QuietHoursRules.GetEnd(device.Preferences?.Quiet, now);
        return deviceEnd > userEnd ? deviceEnd : userEnd;
    }

    private static bool IsMuted(PushPreferences? preferences, string origin) =>
        preferences is not null && preferences.MutedOrigins.Contains(origin, StringComparer.Ordinal);
}

/// <summary>Evaluates quiet hours in their time zone.</summary>
internal static class QuietHoursRules
{
    /// <summary>Returns the end of the quiet hours that contain a time, or that time if it is outside them.</summary>
    public static DateTimeOffset GetEnd(QuietHours? quiet, DateTimeOffset time)
    {
        if (quiet is null || quiet.From == quiet.To || !TimeZones.TryFind(quiet.TimeZone, out var zone))
        {
            return time;
        }

        var local = TimeZoneInfo.ConvertTime(time, zone);
        var minute = local.Hour * 60 + local.Minute;
        var spansMidnight = quiet.From > quiet.To;
        var isQuiet = spansMidnight
            ? minute >= quiet.From || minute < quiet.To
            : minute >= quiet.From && minute < quiet.To;
        if (!isQuiet)
        {
            return time;
        }

        var day = spansMidnight && minute >= quiet.From ? local.Date.AddDays(1) : local.Date;
        var end = day.AddMinutes(quiet.To);

        // If daylight saving time skips the end time, use the following hour.
        end = zone.IsInvalidTime(end) ? end.AddHours(1) : end;
        return new DateTimeOffset(end, zone.GetUtcOffset(end)).ToUniversalTime();
    }
}
