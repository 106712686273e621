namespace Actors.Notifications;

/// <inheritdoc cref="IUserGrain"/>
internal sealed partial class UserGrain(
    [PersistentState("user")] IPersistentState<UserState> state,
    NotificationStore notifications,
    DeliveryStore deliveries,
    MessageStore messages,
    IOptions<PushOptions> options,
    TimeProvider time,
    ILogger<UserGrain> log
) : Grain, IUserGrain
{
    private readonly PushOptions _options = options.Value;
    private readonly Watchers _watchers = new(time, log);

    private string User => this.GetPortalId();

    public Task<PushPreferences> GetPreferencesAsync() =>
        Task.FromResult(state.State.Preferences ?? new PushPreferences([], Quiet: null));

    public Task SetPreferencesAsync(PushPreferences preferences) =>
        this.StoreAsync(state, state.State with { Preferences = preferences });

    public async Task<ImmutableArray<string>> NotifyAsync(NotifyUser command)
    {
        var plan = DeliveryPlan.Show(User, state.State, command, _options.GiveUpAfter, time.GetUtcNow());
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

        // also when it was said before: whether its queues heard of it is not known
        return QueuesOf(plan);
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
        return new(page, await CountNewAsync(), next);
    }

    public async Task<NotificationStatus> MarkAsync(string notification, NotificationMark mark, string? device)
    {
        var now = time.GetUtcNow();
        var sent = await deliveries.ListAsync(notification, _options.MaxDevices * 2, CancellationToken.None);
        var mine = sent.Where(delivery => delivery.User == User).ToList();
        var removals = DeliveryPlan.Remove(User, state.State, notification, mine, device, _options.GiveUpAfter, now);
        if (
            await notifications.MarkAsync(User, notification, mark, now, removals, CancellationToken.None)
            is not { } before
        )
        {
            return NotificationStatus.Unknown;
        }

        if (mark > before)
        {
            GrainFactory.WakeQueues(QueuesOf(removals));
            await NotifyConnectionsAsync(new RemovedPush(notification));
        }

        return NotificationStatus.Done;
    }

    public async Task<NotificationStatus> ShownAsync(string notification, string device) =>
        await deliveries.ShownAsync(notification, device, time.GetUtcNow(), CancellationToken.None)
            ? NotificationStatus.Done
            : NotificationStatus.Unknown;

    public async Task<Guid> WatchAsync(IPushObserver observer, Guid known)
    {
        _watchers.Add(observer);
        if (known != _watchers.Activation)
        {
            await observer.OnPushAsync(new UnreadPush(await CountNewAsync()));
        }

        return _watchers.Activation;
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

    private static ImmutableArray<string> QueuesOf(ImmutableArray<NewDelivery> plan) =>
        [.. plan.Select(delivery => delivery.Target.Queue.ToString()).Distinct(StringComparer.Ordinal)];

    private ValueTask<int> CountNewAsync() =>
        notifications.CountNewAsync(User, time.GetUtcNow(), 1_000, CancellationToken.None);

    /// <summary>What is new, and how many are; most users have no page open, and nothing is counted for them.</summary>
    private async Task NotifyConnectionsAsync(Push push)
    {
        if (_watchers.Any)
        {
            await _watchers.NotifyAsync(push);
            await _watchers.NotifyAsync(new UnreadPush(await CountNewAsync()));
        }
    }
}

[GenerateSerializer, Alias("actors.notifications.user-state")]
internal sealed record UserState
{
    /// <summary>His devices, the oldest first; bounded by the settings.</summary>
    [Id(0)]
    public List<StoredDevice> Devices { get; set; } = [];

    [Id(1)]
    public PushPreferences? Preferences { get; set; }

    /// <summary>The ids of the last devices that their push services dropped.</summary>
    [Id(2)]
    public List<string>? Expired { get; set; }
}

/// <summary>A device, as stored.</summary>
/// <param name="Id">Its id; never used again.</param>
/// <param name="Strikes">Problems since something was last taken, as far as they were written down.</param>
/// <param name="LastStatus">What the push service last refused with, or null.</param>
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
    /// <summary>The services of the portal that it is not to be told of.</summary>
    public ImmutableArray<string> MutedOrigins => Preferences?.MutedOrigins ?? [];
}

/// <summary>What is to be sent to which of a user's devices, and when.</summary>
internal static class DeliveryPlan
{
    /// <summary>One delivery for each device that wants to hear of it.</summary>
    public static ImmutableArray<NewDelivery> Show(
        string user,
        UserState state,
        NotifyUser command,
        TimeSpan giveUpAfter,
        DateTimeOffset now
    )
    {
        var content = command.Content;
        var isUrgent = content.Urgency is Urgency.High;
        // what no push service is to keep (a ttl of 0) is still tried for a minute
        var patience = TimeSpan.FromSeconds(Math.Clamp(content.Ttl, 60, giveUpAfter.TotalSeconds));
        var expires = new[] { command.Created + patience, content.ValidTo }.Min()!.Value;
        return
        [
            .. from device in state.Devices
            where
                !device.IsOff
                && (
                    isUrgent
                    || !IsMuted(state.Preferences, content.Origin) && !IsMuted(device.Preferences, content.Origin)
                )
            let due = isUrgent
                ? now
                : new[]
                {
                    Quiet.EndAt(state.Preferences?.Quiet, now),
                    Quiet.EndAt(device.Preferences?.Quiet, now),
                }.Max()
            select new NewDelivery(
                command.Id,
                user,
                device.Id,
                DeliveryKind.Show,
                command.Message,
                command.IsBulk ? DeliveryPriority.Bulk : DeliveryPriority.Direct,
                TargetOf(user, device),
                now,
                due,
                expires
            ),
        ];
    }

    /// <summary>Why a plan leaves a device out or makes it wait. It is stored, because the user's wishes may change afterwards.</summary>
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

    /// <summary>To a device alone, whatever it wants.</summary>
    public static NewDelivery Test(string user, StoredDevice device, string notification, DateTimeOffset now) =>
        new(
            notification,
            user,
            device.Id,
            DeliveryKind.Show,
            notification,
            DeliveryPriority.Direct,
            TargetOf(user, device),
            now,
            now,
            now + TimeSpan.FromHours(1)
        );

    /// <summary>What takes a notification away from the devices that were sent it.</summary>
    public static ImmutableArray<NewDelivery> Remove(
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
            where device is { IsOff: false } && DeliveryRules.MayBeSilent(device.Subscription.Endpoint, device.Label)
            select new NewDelivery(
                notification,
                user,
                device.Id,
                DeliveryKind.Remove,
                NotificationIds.MessageOf(notification),
                DeliveryPriority.Direct,
                TargetOf(user, device),
                now,
                now,
                now + giveUpAfter
            ),
        ];

    public static PushTarget TargetOf(string user, StoredDevice device)
    {
        var subscription = device.Subscription;
        return new(
            new PushQueueKey(Devices.OriginOf(subscription), DeliveryRules.PartOf(user)),
            subscription.Endpoint,
            subscription.P256dh.AsMemory(),
            subscription.Auth.AsMemory()
        );
    }

    private static bool IsMuted(PushPreferences? preferences, string origin) =>
        preferences is not null && preferences.MutedOrigins.Contains(origin, StringComparer.Ordinal);
}

internal static class Quiet
{
    /// <summary>When the quiet hours end that a time lies in; the time itself when it lies in none.</summary>
    public static DateTimeOffset EndAt(QuietHours? quiet, DateTimeOffset time)
    {
        if (quiet is null || quiet.From == quiet.To || !TimeZones.TryFind(quiet.TimeZone, out var zone))
        {
            return time;
        }

        var local = TimeZoneInfo.ConvertTime(time, zone);
        var minute = local.Hour * 60 + local.Minute;
        if (
            quiet.From < quiet.To
                ? minute < quiet.From || minute >= quiet.To
                : minute < quiet.From && minute >= quiet.To
        )
        {
            return time;
        }

        var day = quiet.From > quiet.To && minute >= quiet.From ? local.Date.AddDays(1) : local.Date;
        var end = day.AddMinutes(quiet.To);

        // an hour that summer time leaves out is the one after it
        end = zone.IsInvalidTime(end) ? end.AddHours(1) : end;
        return new DateTimeOffset(end, zone.GetUtcOffset(end)).ToUniversalTime();
    }
}
