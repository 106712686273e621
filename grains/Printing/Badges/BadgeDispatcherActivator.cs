namespace Actors.Printing;

/// <summary>
/// Calls the badge dispatcher every 5 seconds while a reader is paired, so that the grain is activated again after a
/// restart or a silo failure.
/// </summary>
internal sealed class BadgeDispatcherActivator(
    IGrainFactory grains,
    BadgePairingStore pairings,
    SignalBus signals,
    JobScheduler scheduler,
    TimeProvider time,
    ILogger<BadgeDispatcherActivator> logger
) : ClusterJob(TimeSpan.FromSeconds(5), scheduler, time, logger)
{
    protected override IEnumerable<Signal> WakeSignals => [signals[BadgePairingStore.SignalName]];

    protected override async Task RunOnceAsync(CancellationToken cancellationToken)
    {
        if (await pairings.HasAnyAsync(cancellationToken))
        {
            await grains.GetBadgeDispatcherGrain().WakeAsync().WaitAsync(cancellationToken);
        }
        else
        {
            Sleep();
        }
    }
}
