namespace Actors.Notifications;

/// <inheritdoc cref="IUserGrain"/>
internal sealed class UserGrain(
    [PersistentState(UserState.Name)] IPersistentState<UserState> state,
    NotificationStore notifications,
    DeliveryStore deliveries,
    MessageStore messages,
    PushUserStore users,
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

    private string UserId => this.GetPortalId();

    private UserRegistration Registration => field ??= new(state, this, UserId, users, time);

    private UserDevices Devices => field ??= new(state, this, UserId, Registration, deliveries, time);

    private UserInbox Inbox =>
        field ??= new(state, UserId, Registration, notifications, deliveries, messages, GrainFactory, time, logger);

    public override Task OnActivateAsync(CancellationToken cancellationToken)
    {
        activations.Track(GrainContext);
        return Task.CompletedTask;
    }

    public Task<PushPreferences> GetPreferencesAsync() =>
        Task.FromResult(state.State.Preferences ?? new PushPreferences([], Quiet: null));

    public async Task SetPreferencesAsync(PushPreferences preferences)
    {
        await Registration.RecordActivityAsync();
        await this.StoreAsync(state, state.State with { Preferences = preferences });
        await Devices.RescheduleHeldDeliveriesAsync();
    }

    public async Task<ImmutableArray<string>> NotifyAsync(NotifyUser command)
    {
        if (command.Created < _erasedAt)
        {
            // The message's grain read its recipients before the user was removed from them.
            return [];
        }

        return await Inbox.AddAsync(command, replacementKey: null);
    }

    public Task<bool> HasDeviceAsync(string device) => Task.FromResult(Devices.Find(device) is not null);

    public Task<DateTimeOffset?> FindDeliveryTimeAsync(string device, string origin, DateTimeOffset now) =>
        Task.FromResult(
            Devices.Find(device) is { } known ? DeliveryPlan.FindDeliveryTime(state.State, known, origin, now) : null
        );

    public Task<TestNotificationOutcome> SendTestNotificationAsync(string device, NotificationContent content) =>
        Inbox.SendTestAsync(Devices.Find(device), content);

    public async Task<bool> EraseAsync()
    {
        _erasedAt = time.GetUtcNow();
        activations.Renew(GrainContext);

        // A second activation of this grain may have created the state.
        await state.ReadStateAsync();
        await Registration.DeleteStateAsync();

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
        var successes = await deliveries.ListLastSuccessesAsync(UserId, CancellationToken.None);
        if (successes.Max(success => (DateTimeOffset?)success.At) is { } deliveredAt && deliveredAt >= cutoff)
        {
            await users.RecordActivityAsync(UserId, deliveredAt, CancellationToken.None);
        }
        else if (await users.FindLastActivityAsync(UserId, CancellationToken.None) < cutoff)
        {
            await Devices.RemoveAsync(device: null);
            await Registration.DeleteStateAsync();
            DeactivateOnIdle();
        }
    }

    public Task<DeviceInfo> SubscribeDeviceAsync(SubscribeDevice command) => Devices.SubscribeAsync(command);

    public Task<ImmutableArray<DeviceInfo>> GetDevicesAsync() => Devices.ListAsync();

    public Task<DeviceInfo?> ChangeDeviceAsync(ChangeDevice command) => Devices.ChangeAsync(command);

    public Task<int> RemoveDevicesAsync(string? device) => Devices.RemoveAsync(device);

    public Task RemoveStaleDeviceAsync(string device, string endpoint) => Devices.RemoveStaleAsync(device, endpoint);

    public Task ExpireDeviceAsync(string device, string endpoint) => Devices.ExpireAsync(device, endpoint);

    public Task<ImmutableArray<string>> GetExpiredDevicesAsync() => Devices.ListExpiredAsync();

    public Task<bool> HasEndpointWithDifferentSecretAsync(PushSubscription subscription) =>
        Devices.HasEndpointWithDifferentSecretAsync(subscription);

    public Task RecordRejectionAsync(string device, int status) => Devices.RecordRejectionAsync(device, status);

    public Task<bool> ReplaceNotificationAsync(string key, NotificationContent content) =>
        Inbox.ReplaceAsync(key, content);

    public Task<NotificationPage> ListNotificationsAsync(ListNotifications command) => Inbox.ListAsync(command);

    public Task<NotificationStatus> MarkNotificationAsync(string notification, NotificationMark mark, string? device) =>
        Inbox.MarkAsync(notification, mark, device);

    public Task<NotificationStatus> MarkShownAsync(string notification, string device) =>
        Inbox.MarkShownAsync(notification, device);

    public Task<Guid> WatchAsync(PageSubscription subscription, Guid knownActivationId) =>
        Inbox.WatchAsync(subscription, knownActivationId);

    public Task UnwatchAsync(PageSubscription subscription) => Inbox.UnwatchAsync(subscription);
}
