namespace Actors.Notifications;

/// <summary>Owns a user's devices and preferences, and plans the deliveries of the user's notifications.</summary>
/// <remarks>
/// Every change is stored before the answer, and a failed write deactivates the grain. The notifications and their
/// deliveries are unbounded, so they are rows, which <see cref="UserInbox"/> reads and writes.
/// </remarks>
internal sealed class UserGrain(
    [PersistentState(UserState.Name)] IPersistentState<UserState> state,
    NotificationStore notifications,
    DeviceDeliveryStore deliveries,
    DeliveryReader deliveryReader,
    EndpointOwnerStore endpointOwners,
    MessageStore messages,
    PushUserStore users,
    EveryoneInbox everyone,
    UserDataStore userData,
    ActivationLimiter activations,
    TimeProvider time,
    ILogger<UserGrain> logger
) : Grain, IUserGrain
{
    /// <summary>
    /// When this activation last erased the user. It is not stored, because it only has to outlast the batches of
    /// recipients that message grains had in memory at that time.
    /// </summary>
    private DateTimeOffset _erasedAt = DateTimeOffset.MinValue;

    private DateTimeOffset _activityRecordedAt = DateTimeOffset.MinValue;

    private string UserId => this.GetPortalId();

    private List<StoredDevice> Devices => state.State.Devices;

    private UserInbox Inbox => field ??= new(UserId, notifications, messages, GrainFactory, time, logger);

    public override Task OnActivateAsync(CancellationToken cancellationToken)
    {
        activations.Track(GrainContext);
        return Task.CompletedTask;
    }

    public async Task<DeviceInfo> SubscribeDeviceAsync(SubscribeDevice command)
    {
        await RecordActivityAsync();
        var (devices, subscribed, gone) = DeviceRules.Subscribe(
            Devices,
            command,
            UserState.MaxDevices,
            time.GetUtcNow()
        );

        // Point pending deliveries at the new subscription before saving the device. If the device were saved first, a
        // crash could leave its deliveries addressed to the old subscription.
        var target = DeliveryPlan.GetTarget(UserId, subscribed);
        await deliveries.UpdatePendingTargetAsync(UserId, subscribed.Id, target, CancellationToken.None);
        var endpoint = command.Subscription.Endpoint;
        await endpointOwners.SetEndpointOwnerAsync(UserId, subscribed.Id, endpoint, CancellationToken.None);
        await StoreDevicesAsync(devices);
        foreach (var device in gone)
        {
            await CleanUpRemovedDeviceAsync(device.Id);
        }

        return DeviceRules.ToInfo(subscribed, lastSuccess: null);
    }

    public async Task<ImmutableArray<DeviceInfo>> GetDevicesAsync()
    {
        if (Devices.Count == 0)
        {
            return [];
        }

        var successes = await deliveryReader.ListLastSuccessesAsync(UserId, CancellationToken.None);
        return
        [
            .. Devices.Select(device =>
                DeviceRules.ToInfo(device, successes.FirstOrDefault(success => success.Device == device.Id)?.At)
            ),
        ];
    }

    public Task<bool> HasDeviceAsync(string device) => Task.FromResult(FindDevice(device) is not null);

    public Task<DateTimeOffset?> FindDeliveryTimeAsync(string device, string origin, DateTimeOffset now) =>
        Task.FromResult(
            FindDevice(device) is { } known ? DeliveryPlan.FindDeliveryTime(state.State, known, origin, now) : null
        );

    public async Task<DeviceInfo?> ChangeDeviceAsync(ChangeDevice command)
    {
        if (FindDevice(command.Id) is not { } device)
        {
            return null;
        }

        await RecordActivityAsync();
        await StoreDeviceAsync(DeviceRules.ApplyChange(device, command));
        if (command.IsOn is false)
        {
            await deliveries.CancelPendingAsync(UserId, device.Id, CancellationToken.None);
        }

        if (command.Preferences is not null)
        {
            await RescheduleHeldDeliveriesAsync();
        }

        return (await GetDevicesAsync()).Single(changed => changed.Id == command.Id);
    }

    public async Task<int> RemoveDevicesAsync(string? device)
    {
        if (device is null && state.State.Expired is not null)
        {
            await this.StoreAsync(state, state.State with { Expired = null });
        }

        var gone = Devices.FindAll(known => device is null || known.Id == device);
        if (gone.Count > 0)
        {
            await StoreDevicesAsync(Devices.Where(known => !gone.Contains(known)));
        }

        foreach (var known in gone)
        {
            await CleanUpRemovedDeviceAsync(known.Id);
        }

        return gone.Count;
    }

    public async Task RemoveStaleDeviceAsync(string device, string endpoint)
    {
        if (FindDevice(device) is not { } known)
        {
            // The device is already removed, but a crash may have interrupted its cleanup.
            await CleanUpRemovedDeviceAsync(device);
        }
        else if (known.Subscription.Endpoint == endpoint)
        {
            await RemoveDevicesAsync(device);
        }
    }

    public async Task ExpireDeviceAsync(string device, string endpoint)
    {
        if (FindDevice(device)?.Subscription.Endpoint == endpoint)
        {
            var expired = (state.State.Expired ?? []).Append(device).TakeLast(UserState.MaxDevices);
            await this.StoreAsync(state, state.State with { Expired = [.. expired] });
        }

        await RemoveStaleDeviceAsync(device, endpoint);
    }

    public Task<ImmutableArray<string>> GetExpiredDevicesAsync() =>
        Task.FromResult<ImmutableArray<string>>([.. state.State.Expired ?? []]);

    public Task<bool> HasEndpointWithDifferentSecretAsync(PushSubscription subscription) =>
        Task.FromResult(Devices.Exists(device => DeviceRules.HasEndpointWithDifferentSecret(device, subscription)));

    public async Task RecordRejectionAsync(string device, int status)
    {
        if (FindDevice(device) is { } known)
        {
            await StoreDeviceAsync(DeviceRules.AddStrike(known, status, time.GetUtcNow()));
        }
    }

    public Task<TestNotificationOutcome> SendTestNotificationAsync(string device, NotificationContent content) =>
        Inbox.SendTestAsync(FindDevice(device), content);

    public Task<PushPreferences> GetPreferencesAsync() =>
        Task.FromResult(state.State.Preferences ?? new PushPreferences([], Quiet: null));

    public async Task SetPreferencesAsync(PushPreferences preferences)
    {
        await RecordActivityAsync();
        await this.StoreAsync(state, state.State with { Preferences = preferences });
        await RescheduleHeldDeliveriesAsync();
    }

    public async Task<PushPreferences?> EditPreferencesAsync(PushPreferences shown, PushPreferences entered)
    {
        var merged = PreferenceRules.Merge(shown, entered, await GetPreferencesAsync());
        if (merged.MutedOrigins.Length > PushPreferences.MaxMutedOrigins)
        {
            return null;
        }

        await SetPreferencesAsync(merged);
        return merged;
    }

    public async Task<ImmutableArray<string>> NotifyAsync(NotifyUser command)
    {
        if (command.Created < _erasedAt)
        {
            // The message's grain read its recipients before the user was removed from them.
            return [];
        }

        return await Inbox.AddAsync(state.State, command, replacementKey: null);
    }

    public async Task<NotificationPage> ListNotificationsAsync(ListNotifications command)
    {
        await everyone.CatchUpAsync(UserId, CancellationToken.None);
        var page = await Inbox.ListAsync(command);
        if (state.RecordExists || !page.Items.IsEmpty)
        {
            // A user without devices who reads the list must stay in their groups.
            await RecordActivityAsync();
        }

        return page;
    }

    public async Task<NotificationStatus> MarkNotificationAsync(string notification, NotificationMark mark)
    {
        await RecordActivityIfStoredAsync();
        return await Inbox.MarkAsync(notification, mark);
    }

    public async Task<NotificationStatus> MarkShownAsync(string notification, string device)
    {
        await RecordActivityIfStoredAsync();
        var isKnown = await deliveries.MarkShownAsync(
            UserId,
            notification,
            device,
            time.GetUtcNow(),
            CancellationToken.None
        );
        return isKnown ? NotificationStatus.Done : NotificationStatus.Unknown;
    }

    public Task<bool> ReplaceNotificationAsync(string key, NotificationContent content) =>
        Inbox.ReplaceAsync(state.State, key, content);

    public async Task<bool> EraseAsync()
    {
        _erasedAt = time.GetUtcNow();
        activations.Renew(GrainContext);

        // A second activation of this grain may have created the state.
        await state.ReadStateAsync();
        await DeleteStateAsync();

        // Keep the delivery rows until the queues have dropped them. They tell a repeated call which queues to ask.
        await userData.CancelDeliveriesAsync(UserId, CancellationToken.None);
        var queues = await userData.ListQueuesAsync(UserId, CancellationToken.None);
        var dropped = await Task.WhenAll(
            queues.Select(queue => GrainFactory.GetPushQueueGrain(queue).TryDropDeliveriesAsync(UserId))
        );
        if (!Array.TrueForAll(dropped, isDropped => isDropped))
        {
            return false;
        }

        return await userData.DeleteNotificationBatchAsync(UserId, CancellationToken.None);
    }

    public async Task ExpireAsync(DateTimeOffset cutoff)
    {
        // Some devices never report that they have shown a notification, so a delivery counts as activity too.
        var successes = await deliveryReader.ListLastSuccessesAsync(UserId, CancellationToken.None);
        if (successes.Max(success => (DateTimeOffset?)success.At) is { } deliveredAt && deliveredAt >= cutoff)
        {
            await users.RecordActivityAsync(UserId, deliveredAt, CancellationToken.None);
        }
        else if (await users.FindLastActivityAsync(UserId, CancellationToken.None) < cutoff)
        {
            await RemoveDevicesAsync(device: null);
            await DeleteStateAsync();
            DeactivateOnIdle();
        }
    }

    public async Task<Guid> WatchAsync(PageSubscription subscription, Guid knownActivationId)
    {
        if (knownActivationId == Guid.Empty)
        {
            // A page has just opened. Its user must be known, so that a message to everyone appears on it at once.
            await RecordActivityAsync();
            await everyone.CatchUpAsync(UserId, CancellationToken.None);
        }

        return await Inbox.WatchAsync(subscription, knownActivationId);
    }

    public Task UnwatchAsync(PageSubscription subscription) => Inbox.UnwatchAsync(subscription);

    private StoredDevice? FindDevice(string device) => Devices.Find(known => known.Id == device);

    private Task StoreDeviceAsync(StoredDevice device) =>
        StoreDevicesAsync(Devices.Select(known => known.Id == device.Id ? device : known));

    private async Task StoreDevicesAsync(IEnumerable<StoredDevice> devices)
    {
        await this.StoreAsync(state, state.State with { Devices = [.. devices] });
        await Inbox.AnnounceDevicesAsync(Devices.Count);
    }

    private async Task CleanUpRemovedDeviceAsync(string device)
    {
        await deliveries.CancelPendingAsync(UserId, device, CancellationToken.None);
        await endpointOwners.RemoveEndpointOwnerAsync(UserId, device, CancellationToken.None);
    }

    /// <summary>Applies the current quiet hours to the deliveries that earlier ones are holding.</summary>
    private async Task RescheduleHeldDeliveriesAsync()
    {
        var now = time.GetUtcNow();
        foreach (var device in Devices)
        {
            var end = DeliveryPlan.GetQuietHoursEnd(state.State, device, now);
            await deliveries.RescheduleHeldAsync(UserId, device.Id, end, now, CancellationToken.None);
        }
    }

    /// <summary>Lists the user as active. Call it before creating state, so that retention finds the state.</summary>
    private async Task RecordActivityAsync()
    {
        var now = time.GetUtcNow();
        if ((now - _activityRecordedAt).Duration() >= NotificationRetention.ActivityPrecision)
        {
            await users.RecordActivityAsync(UserId, now, CancellationToken.None);
            _activityRecordedAt = now;
        }
    }

    private async Task RecordActivityIfStoredAsync()
    {
        if (state.RecordExists)
        {
            await RecordActivityAsync();
        }
    }

    /// <summary>Deletes the state's row, whose key holds the user ID, and then the rows that list the user.</summary>
    private async Task DeleteStateAsync()
    {
        _activityRecordedAt = DateTimeOffset.MinValue;
        if (state.RecordExists)
        {
            await this.WriteOrDeactivateAsync(async () =>
            {
                await state.ClearStateAsync();

                // Reload, so that the activation continues with an empty state and no version.
                await state.ReadStateAsync();
            });
            await Inbox.AnnounceDevicesAsync(count: 0);
        }

        await users.DeleteAsync(UserId, CancellationToken.None);
    }
}
