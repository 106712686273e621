namespace Actors.Notifications;

/// <summary>Manages a user's devices, which are browsers with a push subscription.</summary>
internal sealed class UserDevices(
    IPersistentState<UserState> state,
    IGrainBase grain,
    string userId,
    UserRegistration registration,
    DeliveryStore deliveries,
    TimeProvider time
)
{
    public async Task<DeviceInfo> SubscribeAsync(SubscribeDevice command)
    {
        await registration.RecordActivityAsync();
        var (devices, subscribed, gone) = DeviceRules.Subscribe(
            state.State.Devices,
            command,
            UserState.MaxDevices,
            time.GetUtcNow()
        );

        // Point pending deliveries at the new subscription before saving the device. If the device were saved first, a
        // crash could leave its deliveries addressed to the old subscription.
        await deliveries.UpdatePendingTargetAsync(
            userId,
            subscribed.Id,
            DeliveryPlan.GetTarget(userId, subscribed),
            CancellationToken.None
        );
        await deliveries.SetEndpointOwnerAsync(
            userId,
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

    public async Task<ImmutableArray<DeviceInfo>> ListAsync()
    {
        if (state.State.Devices.Count == 0)
        {
            return [];
        }

        var successes = await deliveries.ListLastSuccessesAsync(userId, CancellationToken.None);
        return
        [
            .. state.State.Devices.Select(device =>
                DeviceRules.ToInfo(device, successes.FirstOrDefault(success => success.Device == device.Id)?.At)
            ),
        ];
    }

    public StoredDevice? Find(string device) => state.State.Devices.Find(known => known.Id == device);

    public async Task<DeviceInfo?> ChangeAsync(ChangeDevice command)
    {
        if (Find(command.Id) is not { } device)
        {
            return null;
        }

        await registration.RecordActivityAsync();
        await StoreDeviceAsync(DeviceRules.ApplyChange(device, command));
        if (command.IsOn is false)
        {
            await deliveries.CancelPendingAsync(userId, device.Id, CancellationToken.None);
        }

        if (command.Preferences is not null)
        {
            await RescheduleHeldDeliveriesAsync();
        }

        return (await ListAsync()).Single(changed => changed.Id == command.Id);
    }

    /// <summary>Applies the current quiet hours to the deliveries that earlier ones are holding.</summary>
    public async Task RescheduleHeldDeliveriesAsync()
    {
        var now = time.GetUtcNow();
        foreach (var device in state.State.Devices)
        {
            var end = DeliveryPlan.GetQuietHoursEnd(state.State, device, now);
            await deliveries.RescheduleHeldAsync(userId, device.Id, end, now, CancellationToken.None);
        }
    }

    public async Task<int> RemoveAsync(string? device)
    {
        if (device is null && state.State.Expired is not null)
        {
            await grain.StoreAsync(state, state.State with { Expired = null });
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

    public async Task RemoveStaleAsync(string device, string endpoint)
    {
        if (Find(device) is not { } known)
        {
            // The device is already removed, but a crash may have interrupted its cleanup.
            await CleanUpRemovedDeviceAsync(device);
        }
        else if (known.Subscription.Endpoint == endpoint)
        {
            await RemoveAsync(device);
        }
    }

    public async Task ExpireAsync(string device, string endpoint)
    {
        if (Find(device)?.Subscription.Endpoint == endpoint)
        {
            var expired = (state.State.Expired ?? []).Append(device).TakeLast(UserState.MaxDevices);
            await grain.StoreAsync(state, state.State with { Expired = [.. expired] });
        }

        await RemoveStaleAsync(device, endpoint);
    }

    public Task<ImmutableArray<string>> ListExpiredAsync() =>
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
        if (Find(device) is { } known)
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

    private async Task CleanUpRemovedDeviceAsync(string removedDevice)
    {
        await deliveries.CancelPendingAsync(userId, removedDevice, CancellationToken.None);
        await deliveries.RemoveEndpointOwnerAsync(userId, removedDevice, CancellationToken.None);
    }

    private Task StoreDeviceAsync(StoredDevice device) =>
        StoreDevicesAsync(state.State.Devices.Select(known => known.Id == device.Id ? device : known));

    private Task StoreDevicesAsync(IEnumerable<StoredDevice> devices) =>
        grain.StoreAsync(state, state.State with { Devices = [.. devices] });
}
