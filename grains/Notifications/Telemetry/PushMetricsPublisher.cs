namespace Actors.Notifications;

/// <summary>
/// Periodically sends this silo's buffered statistics to <see cref="IPushStatisticsGrain"/>. Also refreshes the metrics
/// for the length and age of the delivery queues.
/// </summary>
internal sealed class PushMetricsPublisher(
    IGrainFactory grains,
    DeliveryReader deliveries,
    PushInstruments instruments,
    IOptions<PushOptions> options,
    SignalBus signals,
    TimeProvider time,
    ILogger<PushMetricsPublisher> logger
) : PeriodicService(options.Value.SweepInterval, time, logger)
{
    private const int MaxQueues = 100;

    protected override IEnumerable<Signal> WakeSignals => [signals[DeliveryQueueStore.SignalName]];

    protected override Task RunOnceAsync(CancellationToken cancellationToken) =>
        FanOut.RunStepsAsync(
            [() => RefreshGaugesAsync(cancellationToken), () => PublishStatisticsAsync(cancellationToken)],
            cancellationToken
        );

    private async Task RefreshGaugesAsync(CancellationToken cancellationToken)
    {
        var queues = await deliveries.ListQueueLengthsAsync(Time.GetUtcNow(), MaxQueues, cancellationToken);
        instruments.SetQueueLengths(queues);
        if (queues.IsEmpty)
        {
            Sleep();
        }
    }

    private async Task PublishStatisticsAsync(CancellationToken cancellationToken)
    {
        var statistics = instruments.StatisticsBuffer.Drain();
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
            // Put the statistics back, so that the next run sends them. If the grain did receive them, they are counted
            // twice, which is acceptable.
            instruments.StatisticsBuffer.Add(statistics);
            throw;
        }
    }
}
