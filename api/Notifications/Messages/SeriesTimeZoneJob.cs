namespace Actors.Api.Notifications;

/// <summary>Keeps repeated messages at their local times when the organisation's time zone changes.</summary>
/// <remarks>It runs in the API processes, because their configuration decides the zone that staff see.</remarks>
internal sealed class SeriesTimeZoneJob(
    MessageSchedule schedule,
    OrganisationProvider organisation,
    PublicOptions publicOptions,
    SignalBus signals,
    TimeProvider time,
    ILogger<SeriesTimeZoneJob> logger
) : PeriodicService(TimeSpan.FromSeconds(3), time, logger)
{
    protected override IEnumerable<Signal> WakeSignals => [signals[OrganisationStore.SignalName]];

    protected override async Task RunOnceAsync(CancellationToken cancellationToken)
    {
        try
        {
            // The signal can arrive before this process has reloaded the settings.
            await organisation.RefreshAsync(cancellationToken);
            if (!await schedule.MoveToZoneAsync(publicOptions.Zone, cancellationToken))
            {
                Sleep();
            }
        }
        catch (DependencyUnavailableException)
        {
            // The next run tries again. The health check reports the outage, so it is not logged every few seconds.
        }
    }
}
