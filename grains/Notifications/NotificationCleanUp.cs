namespace Actors.Notifications;

/// <summary>
/// An hourly job that deletes old notifications and removes devices that are registered to more than one user.
/// </summary>
internal sealed class NotificationCleanUp(
    IGrainFactory grains,
    NotificationStore notifications,
    MessageStore messages,
    DeliveryStore deliveries,
    IOptions<PushOptions> options,
    JobScheduler scheduler,
    TimeProvider time,
    ILogger<NotificationCleanUp> logger
) : ClusterJob(TimeSpan.FromHours(1), scheduler, time, logger)
{
    private readonly PushOptions _options = options.Value;

    protected override Task RunOnceAsync(CancellationToken cancellationToken)
    {
        var now = Time.GetUtcNow();
        return FanOut.RunStepsAsync(
            [() => RemoveSharedDevicesAsync(cancellationToken), () => DeleteOldDataAsync(now, cancellationToken)],
            cancellationToken
        );
    }

    /// <summary>
    /// Removes devices whose push endpoint is registered to several users. There is no way to know which user owns the
    /// browser, so all are removed and the owner must subscribe again.
    /// </summary>
    private async Task RemoveSharedDevicesAsync(CancellationToken cancellationToken) =>
        await FanOut.ForEachSequentiallyAsync(
            await deliveries.ListSharedDevicesAsync(cancellationToken),
            shared =>
            {
                var (user, device, endpoint) = shared;
                return grains.GetUserGrain(user).RemoveStaleDeviceAsync(device, endpoint).WaitAsync(cancellationToken);
            },
            cancellationToken
        );

    private async Task DeleteOldDataAsync(DateTimeOffset now, CancellationToken cancellationToken)
    {
        // Delete deliveries first, then notifications, and last the messages that hold their content.
        await Tables.DeleteInBatchesAsync(limit =>
            deliveries.DeleteOldAsync(now - _options.KeepDeliveries, limit, cancellationToken)
        );
        await Tables.DeleteInBatchesAsync(limit =>
            notifications.DeleteOldAsync(now - _options.KeepNotifications, limit, cancellationToken)
        );
        await Tables.DeleteInBatchesAsync(limit =>
            messages.DeleteOldAsync(now - _options.KeepNotifications, limit, cancellationToken)
        );
    }
}
