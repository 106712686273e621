using Actors.Jobs;

namespace Actors.Organisations;

/// <summary>
/// Loads the organisation's settings before any other service starts. In a cluster, it then picks up the changes that
/// other processes save.
/// </summary>
internal sealed class OrganisationRefresher(
    OrganisationProvider organisation,
    Tables tables,
    TimeProvider time,
    ILogger<OrganisationRefresher> logger
) : PeriodicService(TimeSpan.FromSeconds(3), time, logger), IHostedLifecycleService
{
    protected override IEnumerable<Signal> WakeSignals => [tables.Signals[OrganisationStore.SignalName]];

    public Task StartingAsync(CancellationToken cancellationToken) => organisation.RefreshAsync(cancellationToken);

    public override Task StartAsync(CancellationToken cancellationToken) =>
        tables.IsPostgres ? base.StartAsync(cancellationToken) : Task.CompletedTask;

    public Task StartedAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public Task StoppingAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public Task StoppedAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    protected override async Task RunOnceAsync(CancellationToken cancellationToken)
    {
        try
        {
            await organisation.RefreshAsync(cancellationToken);
            Sleep();
        }
        catch (DependencyUnavailableException)
        {
            // The last copy stays in use. The health check reports the outage, so it is not logged every few seconds.
        }
    }
}
