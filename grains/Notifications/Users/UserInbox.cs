namespace Actors.Notifications;

/// <summary>Stores a user's notifications with their deliveries, and pushes changes to the user's open pages.</summary>
internal sealed class UserInbox(
    string userId,
    NotificationStore notifications,
    MessageStore messages,
    IGrainFactory grains,
    TimeProvider time,
    ILogger logger
)
{
    private const int MaxUnreadCount = 1_000;
    private const int MaxTestNotificationsPerMinute = 5;

    private readonly Watchers _watchers = new(time, logger);
    private readonly List<DateTimeOffset> _recentTestTimes = [];
    private readonly PollGate _withdrawalGate = new(time, notifications.WithdrawalSignal);
    private readonly HashSet<string> _announcedWithdrawals = new(StringComparer.Ordinal);

    /// <returns>The keys of the queues that must be woken.</returns>
    public async Task<ImmutableArray<string>> AddAsync(UserState user, NotifyUser command, string? replacementKey)
    {
        var plan = DeliveryPlan.CreateDeliveries(userId, user, command, DeliveryRules.GiveUpAfter, time.GetUtcNow());
        var notification = new StoredNotification(
            userId,
            command.Id,
            command.Message,
            command.Created,
            command.Content.ValidTo,
            DeliveryPlan.CreateDeviceSnapshots(user.Devices, plan),
            replacementKey,
            UnreachedReporter.Covers(userId)
        );
        var isAdded = await notifications.AddAsync(notification, plan, CancellationToken.None);
        var isExpired = command.Content.ValidTo <= time.GetUtcNow();
        if (isAdded && !isExpired)
        {
            await NotifyOpenPagesAsync(
                new NotificationPush(
                    new NotificationInfo(command.Id, command.Content, command.Created, NotificationMark.None)
                )
            );
            if (command.IsBroadcast && _watchers.HasObservers)
            {
                // The message may have been withdrawn while this batch of its recipients was in memory.
                await AnnounceWithdrawalsAsync();
            }
        }

        // Return the queue keys even if the notification already existed. The first attempt may have failed before its
        // caller woke the queues.
        return GetQueueKeys(plan);
    }

    public async Task<bool> ReplaceAsync(UserState user, string key, NotificationContent content)
    {
        var encoded = NotificationContentCodec.Encode(content);
        var earlier = await notifications.FindByReplacementKeyAsync(userId, key, CancellationToken.None);
        if (earlier is not null && earlier.Content.Span.SequenceEqual(encoded.Span))
        {
            return false;
        }

        // Every version has its own ID, so that a late acknowledgement of the earlier one does not mark it as read.
        var id = Guid.NewGuid().ToString("n");
        var now = time.GetUtcNow();
        await AddFinishedMessageAsync(id, content, now);
        var queues = await AddAsync(user, new NotifyUser(id, id, content, now, IsBulk: false), key);
        grains.WakeQueues(queues);
        if (earlier is not null)
        {
            await NotifyOpenPagesAsync(new NotificationRemovedPush(earlier.Notification.Id));
        }

        return true;
    }

    public async Task<TestNotificationOutcome> SendTestAsync(StoredDevice? device, NotificationContent content)
    {
        var now = time.GetUtcNow();
        _recentTestTimes.RemoveAll(earlier => now - earlier >= TimeSpan.FromMinutes(1));
        if (device is null)
        {
            return new(NotificationStatus.Unknown);
        }

        if (device.IsOff)
        {
            return new(NotificationStatus.Off);
        }

        if (_recentTestTimes.Count >= MaxTestNotificationsPerMinute)
        {
            return new(NotificationStatus.TooOften);
        }

        _recentTestTimes.Add(now);
        var id = "test-" + Guid.NewGuid().ToString("n");
        await AddFinishedMessageAsync(id, content, now);
        var delivery = DeliveryPlan.CreateTestDelivery(userId, device, id, now);
        var notification = new StoredNotification(
            userId,
            id,
            id,
            now,
            content.ValidTo,
            DeliveryPlan.CreateDeviceSnapshots([device], [delivery])
        );
        await notifications.AddAsync(notification, [delivery], CancellationToken.None);
        await NotifyOpenPagesAsync(new NotificationPush(new NotificationInfo(id, content, now, NotificationMark.None)));
        grains.WakeQueues(GetQueueKeys([delivery]));
        return new(NotificationStatus.Done, id);
    }

    public async Task<NotificationPage> ListAsync(ListNotifications command)
    {
        var now = time.GetUtcNow();
        var listed = await notifications.ListAsync(
            userId,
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

    public async Task<NotificationStatus> MarkAsync(string notification, NotificationMark mark)
    {
        var now = time.GetUtcNow();
        var previousMark = await notifications.MarkAsync(userId, notification, mark, now, CancellationToken.None);
        if (previousMark is null)
        {
            return NotificationStatus.Unknown;
        }

        if (mark > previousMark)
        {
            await NotifyOpenPagesAsync(new NotificationRemovedPush(notification));
        }

        return NotificationStatus.Done;
    }

    public async Task<Guid> WatchAsync(PageSubscription subscription, Guid knownActivationId)
    {
        _watchers.Add(subscription);
        if (knownActivationId != _watchers.ActivationId)
        {
            await subscription.SendAsync(new UnreadCountPush(await CountUnreadAsync()));
        }

        // Open pages renew their subscription every few seconds. Looking here spares a withdrawal the activation of
        // every recipient, of whom few have a page open.
        if (_withdrawalGate.ShouldPoll())
        {
            await AnnounceWithdrawalsAsync();
            _withdrawalGate.Sleep();
        }

        return _watchers.ActivationId;
    }

    public Task UnwatchAsync(PageSubscription subscription)
    {
        _watchers.Remove(subscription);
        return Task.CompletedTask;
    }

    public Task AnnounceDevicesAsync(int count) => _watchers.NotifyAsync(new DevicesChangedPush(count));

    private static NotificationInfo ToInfo(ListedNotification listed) =>
        new(
            listed.Notification.Id,
            NotificationContentCodec.Decode(listed.Content),
            listed.Notification.Created,
            listed.Mark
        );

    private static ImmutableArray<string> GetQueueKeys(ImmutableArray<QueuedDelivery> plan) =>
        [.. plan.Select(delivery => delivery.Target.Queue.ToString()).Distinct(StringComparer.Ordinal)];

    /// <summary>Stores a message to this user that needs no fan-out, because this grain delivers it itself.</summary>
    private async Task AddFinishedMessageAsync(string id, NotificationContent content, DateTimeOffset now)
    {
        var message = new StoredMessage(
            id,
            [],
            NotificationContentCodec.Encode(content),
            now,
            now,
            Group: null,
            userId,
            Total: 1,
            new MessageProgress(Notified: 1, Last: null, IsDone: true),
            PushHistory.GetSearchKey(content),
            Topic: content.Topic
        );
        await messages.AddAsync(message, [], CancellationToken.None);
    }

    private ValueTask<int> CountUnreadAsync() =>
        notifications.CountUnreadAsync(userId, time.GetUtcNow(), MaxUnreadCount, CancellationToken.None);

    private async Task AnnounceWithdrawalsAsync()
    {
        foreach (var id in await notifications.ListWithdrawnAsync(userId, CancellationToken.None))
        {
            if (_announcedWithdrawals.Add(id))
            {
                await NotifyOpenPagesAsync(new NotificationRemovedPush(id));
            }
        }
    }

    /// <summary>Sends an update and the new unread count to the user's open pages, if there are any.</summary>
    private async Task NotifyOpenPagesAsync(Push push)
    {
        if (_watchers.HasObservers)
        {
            await _watchers.NotifyAsync(push);
            await _watchers.NotifyAsync(new UnreadCountPush(await CountUnreadAsync()));
        }
    }
}
