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
            DeliveryPlan.CreateDeviceSnapshots(state.State.Devices, plan)
        );
        if (await notifications.AddAsync(notification, plan, CancellationToken.None))
        {
            await NotifyOpenPagesAsync(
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

        // Return the queue keys even if the notification already existed. The first attempt may have failed before its
        // caller woke the queues.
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
        ImmutableArray<NotificationInfo> page = [.. listed.Take(command.Limit).Select(ToInfo)];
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
            await NotifyOpenPagesAsync(new RemovedPush(notification));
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

    private static NotificationInfo ToInfo(ListedNotification listed) =>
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

    /// <summary>Sends an update and the new unread count to the user's open pages, if there are any.</summary>
    private async Task NotifyOpenPagesAsync(Push push)
    {
        if (_watchers.HasObservers)
        {
            await _watchers.NotifyAsync(push);
            await _watchers.NotifyAsync(new UnreadPush(await CountUnreadAsync()));
        }
    }
}
