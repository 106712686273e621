namespace Actors.Notifications;

/// <summary>
/// A recurring job that wakes any message grain or push queue grain that has work to do. This sends scheduled messages
/// when they become due, and resumes work that a crash interrupted. It also reports unreached users.
/// </summary>
internal sealed class NotificationSweep(
    IGrainFactory grains,
    MessageStore messages,
    DeliveryQueueStore deliveries,
    UnreachedReporter unreached,
    IOptions<PushOptions> options,
    SignalBus signals,
    JobScheduler scheduler,
    TimeProvider time,
    ILogger<NotificationSweep> logger
) : ClusterJob(options.Value.SweepInterval, scheduler, time, logger)
{
    private const int SweepBatchSize = 100;

    protected override IEnumerable<Signal> WakeSignals => [signals[DeliveryQueueStore.SignalName]];

    protected override Task RunOnceAsync(CancellationToken cancellationToken)
    {
        var now = Time.GetUtcNow();
        return FanOut.RunStepsAsync(
            [
                () => WakeMessagesAsync(now, cancellationToken),
                () => WakeQueuesAsync(now, cancellationToken),
                () => unreached.RunAsync(cancellationToken),
            ],
            cancellationToken
        );
    }

    private async Task WakeMessagesAsync(DateTimeOffset now, CancellationToken cancellationToken) =>
        await FanOut.ForEachSequentiallyAsync(
            await messages.ListUnfinishedAsync(now, SweepBatchSize, cancellationToken),
            message => grains.GetMessageGrain(message).WakeAsync().WaitAsync(cancellationToken),
            cancellationToken
        );

    private async Task WakeQueuesAsync(DateTimeOffset now, CancellationToken cancellationToken)
    {
        var queues = await deliveries.ListDueQueuesAsync(now, SweepBatchSize, cancellationToken);
        if (queues.IsEmpty)
        {
            // Read the messages first, because a message adds its deliveries before it is finished.
            DateTimeOffset?[] dueTimes =
            [
                await messages.FindEarliestDueTimeAsync(cancellationToken),
                await deliveries.FindEarliestDueTimeAsync(cancellationToken),
            ];
            Sleep(dueTimes.Min());
            return;
        }

        await Task.WhenAll(queues.Select(queue => grains.GetPushQueueGrain(queue).WakeAsync()))
            .WaitAsync(cancellationToken);
    }
}
