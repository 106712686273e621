namespace Actors.Notifications;

// Manages the user's devices, which are browsers with a push subscription.
internal sealed partial class UserGrain
{
    private const int MaxTestNotificationsPerMinute = 5;

    private readonly List<DateTimeOffset> _recentTestTimes = [];

    public async Task<DeviceInfo> SubscribeDeviceAsync(SubscribeDevice command)
    {
        await RecordActivityAsync();
        var (devices, subscribed, gone) = DeviceRules.Subscribe(
            state.State.Devices,
            command,
            UserState.MaxDevices,
            time.GetUtcNow()
        );

        // Point pending deliveries at the new subscription before saving the device. If the device were saved first, a
        // crash could leave its deliveries addressed to the old subscription.
        await deliveries.UpdatePendingTargetAsync(
            UserId,
            subscribed.Id,
            DeliveryPlan.GetTarget(UserId, subscribed),
            CancellationToken.None
        );
        await deliveries.SetEndpointOwnerAsync(
            UserId,
            subscribed.Id,
            command.Subscription.Endpoint,
            CancellationToken.None
        );
        await StoreDevicesAsync(devices);
        foreach (var device in gone)
        {
            await CleanUpRemovedDeviceAsync(device.Id);
        }

        return DeviceRules.ToInfo(subscribed, lastSuccess: null);
    }

    public async Task<ImmutableArray<DeviceInfo>> GetDevicesAsync()
    {
        if (state.State.Devices.Count == 0)
        {
            return [];
        }

        var successes = await deliveries.ListLastSuccessesAsync(UserId, CancellationToken.None);
        return
        [
            .. state.State.Devices.Select(device =>
                DeviceRules.ToInfo(device, successes.FirstOrDefault(success => success.Device == device.Id)?.At)
            ),
        ];
    }

    public Task<bool> HasDeviceAsync(string device) => Task.FromResult(FindDevice(device) is not null);

    public async Task<ChangeDeviceOutcome> ChangeDeviceAsync(ChangeDevice command)
    {
        if (FindDevice(command.Id) is not { } device)
        {
            return new(NotificationStatus.Unknown);
        }

        await RecordActivityAsync();
        await StoreDeviceAsync(DeviceRules.ApplyChange(device, command));
        if (command.IsOn is false)
        {
            await deliveries.CancelPendingAsync(UserId, device.Id, CancellationToken.None);
        }

        return new(NotificationStatus.Done, (await GetDevicesAsync()).Single(changed => changed.Id == command.Id));
    }

    public async Task<int> RemoveDevicesAsync(string? device)
    {
        if (device is null && state.State.Expired is not null)
        {
            await this.StoreAsync(state, state.State with { Expired = null });
        }

        var gone = state.State.Devices.Where(known => device is null || known.Id == device).ToList();
        if (gone.Count > 0)
        {
            await StoreDevicesAsync(state.State.Devices.Where(known => !gone.Contains(known)));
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
        Task.FromResult(
            state.State.Devices.Exists(device =>
                device.Subscription.Endpoint == subscription.Endpoint
                && !CryptographicOperations.FixedTimeEquals(
                    device.Subscription.Auth.AsSpan(),
                    subscription.Auth.AsSpan()
                )
            )
        );

    public async Task RecordRejectionAsync(string device, int status)
    {
        if (FindDevice(device) is { } known)
        {
            await StoreDeviceAsync(
                known with
                {
                    Strikes = known.Strikes + 1,
                    LastStatus = status,
                    LastStrike = time.GetUtcNow(),
                }
            );
        }
    }

    public async Task<TestNotificationOutcome> SendTestNotificationAsync(string device, NotificationContent content)
    {
        var now = time.GetUtcNow();
        _recentTestTimes.RemoveAll(earlier => now - earlier >= TimeSpan.FromMinutes(1));
        var known = FindDevice(device);
        if (known is null)
        {
            return new(NotificationStatus.Unknown);
        }

        if (known.IsOff)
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
        var delivery = DeliveryPlan.CreateTestDelivery(UserId, known, id, now);
        var notification = new StoredNotification(
            UserId,
            id,
            id,
            now,
            content.ValidTo,
            DeliveryPlan.CreateDeviceSnapshots([known], [delivery])
        );
        await notifications.AddAsync(notification, [delivery], CancellationToken.None);
        await NotifyOpenPagesAsync(
            new NotificationPush(new NotificationInfo(id, content, now, NotificationMark.None, MarkedAt: null))
        );
        GrainFactory.WakeQueues(GetQueueKeys([delivery]));
        return new(NotificationStatus.Done, id);
    }

    private async Task CleanUpRemovedDeviceAsync(string removedDevice)
    {
        await deliveries.CancelPendingAsync(UserId, removedDevice, CancellationToken.None);
        await deliveries.RemoveEndpointOwnerAsync(UserId, removedDevice, CancellationToken.None);
    }

    private StoredDevice? FindDevice(string device) => state.State.Devices.Find(known => known.Id == device);

    private Task StoreDeviceAsync(StoredDevice device) =>
        StoreDevicesAsync(state.State.Devices.Select(known => known.Id == device.Id ? device : known));

    private Task StoreDevicesAsync(IEnumerable<StoredDevice> devices) =>
        this.StoreAsync(state, state.State with { Devices = [.. devices] });
}
