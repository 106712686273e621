namespace Actors.Privacy;

/// <summary>Works on the pending erasures every two seconds, while there are any.</summary>
internal sealed class ErasureJob(
    ErasureProcessor processor,
    ErasureStore store,
    SignalBus signals,
    JobScheduler scheduler,
    TimeProvider time,
    ILogger<ErasureJob> logger
) : ClusterJob(TimeSpan.FromSeconds(2), scheduler, time, logger)
{
    protected override IEnumerable<Signal> WakeSignals => [signals[ErasureStore.SignalName]];

    protected override async Task RunOnceAsync(CancellationToken cancellationToken)
    {
        await processor.RunAsync(cancellationToken);
        if (!await store.HasPendingAsync(cancellationToken))
        {
            Sleep();
        }
    }
}
