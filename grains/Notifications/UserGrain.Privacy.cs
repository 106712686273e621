namespace Actors.Notifications;

// Tracks when the user was last active, and removes their data.
internal sealed partial class UserGrain
{
    private DateTimeOffset _activityRecordedAt = DateTimeOffset.MinValue;

    /// <summary>
    /// When this activation last erased the user. It is not stored, because it only has to outlast the batches of
    /// recipients that message grains had in memory at that time.
    /// </summary>
    private DateTimeOffset _erasedAt = DateTimeOffset.MinValue;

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
        var successes = await deliveries.ListLastSuccessesAsync(UserId, CancellationToken.None);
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

    /// <summary>Lists the user as active. Call it before creating state, so that retention finds the state.</summary>
    private async Task RecordActivityAsync()
    {
        var now = time.GetUtcNow();
        if (now - _activityRecordedAt >= NotificationRetention.ActivityPrecision)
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
        }

        await users.DeleteAsync(UserId, CancellationToken.None);
    }
}
