namespace Actors.Notifications;

/// <summary>
/// The periodic background job for notifications. It wakes the message and queue grains that have scheduled work or
/// work interrupted by a crash. It also publishes statistics and deletes old rows.
/// </summary>
internal sealed class NotificationCleanUp(
    IGrainFactory grains,
    NotificationStore notifications,
    MessageStore messages,
    DeliveryStore deliveries,
    PushInstruments instruments,
    IOptions<PushOptions> options,
    TimeProvider time,
    ILogger<NotificationCleanUp> logger
) : PeriodicService(options.Value.SweepInterval, time, logger)
{
    private const int SweepBatchSize = 100;

    private readonly PushOptions _options = options.Value;
    private DateTimeOffset _nextDeletion;

    protected override Task RunOnceAsync(CancellationToken cancellationToken)
    {
        var now = Time.GetUtcNow();
        return FanOut.RunStepsAsync(
            [
                () => WakeMessagesAsync(now, cancellationToken),
                () => WakeQueuesAsync(now, cancellationToken),
                () => PublishStatisticsAsync(cancellationToken),
                () => DeleteHourlyAsync(now, cancellationToken),
            ],
            cancellationToken
        );
    }

    private async Task WakeMessagesAsync(DateTimeOffset now, CancellationToken cancellationToken) =>
        await FanOut.ForEachAsync(
            await messages.ListUnfinishedAsync(now, SweepBatchSize, cancellationToken),
            message => grains.GetMessageGrain(message).WakeAsync().WaitAsync(cancellationToken),
            cancellationToken
        );

    private async Task WakeQueuesAsync(DateTimeOffset now, CancellationToken cancellationToken)
    {
        var queues = await deliveries.ListDueQueuesAsync(now, SweepBatchSize, cancellationToken);
        await Task.WhenAll(queues.Select(queue => grains.GetPushQueueGrain(queue).WakeAsync()))
            .WaitAsync(cancellationToken);
        instruments.SetQueueLengths(await deliveries.ListQueueLengthsAsync(now, SweepBatchSize, cancellationToken));
    }

    /// <summary>Deletes old data if an hour has passed since the last successful deletion.</summary>
    private async Task DeleteHourlyAsync(DateTimeOffset now, CancellationToken cancellationToken)
    {
        if (now >= _nextDeletion)
        {
            await FanOut.RunStepsAsync(
                [() => RemoveSharedDevicesAsync(cancellationToken), () => DeleteOldAsync(now, cancellationToken)],
                cancellationToken
            );
            _nextDeletion = now + TimeSpan.FromHours(1);
        }
    }

    /// <summary>
    /// Removes devices whose push endpoint is registered to several users. There is no way to know which user owns the
    /// browser, so all are removed and the owner must subscribe again.
    /// </summary>
    private async Task RemoveSharedDevicesAsync(CancellationToken cancellationToken) =>
        await FanOut.ForEachAsync(
            await deliveries.ListSharedDevicesAsync(cancellationToken),
            shared =>
            {
                var (user, device, endpoint) = shared;
                return grains.GetUserGrain(user).RemoveStaleDeviceAsync(device, endpoint).WaitAsync(cancellationToken);
            },
            cancellationToken
        );

    private async Task DeleteOldAsync(DateTimeOffset now, CancellationToken cancellationToken)
    {
        // Delete deliveries first, then notifications, and last the messages that hold their content.
        await Tables.DeleteInBatchesAsync(limit =>
            deliveries.DeleteAsync(now - _options.KeepDeliveries, limit, cancellationToken)
        );
        await Tables.DeleteInBatchesAsync(limit =>
            notifications.DeleteAsync(now - _options.KeepNotifications, limit, cancellationToken)
        );
        await Tables.DeleteInBatchesAsync(limit =>
            messages.DeleteAsync(now - _options.KeepNotifications, limit, cancellationToken)
        );
    }

    private async Task PublishStatisticsAsync(CancellationToken cancellationToken)
    {
        var statistics = instruments.Statistics.Drain();
        if (statistics.IsEmpty)
        {
            return;
        }

        try
        {
            await grains.GetPushStatisticsGrain().AddAsync(statistics).WaitAsync(cancellationToken);
        }
        catch
        {
            // Put the entries back, so that the next run retries. If the grain did receive them, they are counted
            // twice.
            instruments.Statistics.Add(statistics);
            throw;
        }
    }
}
