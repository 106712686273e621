namespace Actors.Permits;

/// <summary>
/// Periodically starts due schedules and re-evaluates dossiers whose deadline has passed. It runs on every silo, which
/// is safe because the calls are idempotent.
/// </summary>
internal sealed class PermitScheduler(
    IGrainFactory grains,
    DossierStore dossiers,
    AlertStore alerts,
    IOptions<PermitOptions> options,
    TimeProvider time,
    ILogger<PermitScheduler> log
) : PeriodicService(options.Value.SweepInterval, time, log)
{
    private const int Batch = 2_000;

    protected override Task RunOnceAsync(CancellationToken cancellationToken) =>
        FanOut.StepsAsync(
            [
                () => WakeSchedulesAsync(cancellationToken),
                () => WakeDossiersAsync(cancellationToken),
                () => alerts.BackfillAsync(cancellationToken),
            ],
            cancellationToken
        );

    private Task WakeSchedulesAsync(CancellationToken cancellationToken) =>
        FanOut.EachAsync(
            PermitJobs.All,
            job => grains.GetScheduleGrain(job).WakeAsync().WaitAsync(cancellationToken),
            cancellationToken
        );

    private async Task WakeDossiersAsync(CancellationToken cancellationToken)
    {
        // Failed dossiers stay due and are retried in the next round. Continue only after a full batch has changed.
        long done;
        do
        {
            var due = await dossiers.DueAsync(Time.GetUtcNow(), Batch, cancellationToken);
            done = await FanOut.CountAsync(
                due,
                options.Value.FanOut,
                key => grains.GetDossierGrain(key).WakeAsync().WaitAsync(cancellationToken),
                cancellationToken
            );
        } while (done == Batch);
    }
}

/// <summary>Registers the permit services. The host provides options, storage and the mail queue.</summary>
internal static class PermitServiceCollectionExtensions
{
    /// <summary>Adds the services that a silo needs, including the scheduler.</summary>
    public static IServiceCollection AddPermits(this IServiceCollection services) =>
        services
            .AddPermitRules()
            .AddSingleton<AlertRules>()
            .AddSingleton<IDossierSource, KintoSource>()
            .AddSingleton<IPermitMails, PermitMails>()
            .AddSingleton<PermitJobs>()
            .AddHostedService<PermitScheduler>();

    /// <summary>Adds the services that both silos and API processes need.</summary>
    public static IServiceCollection AddPermitRules(this IServiceCollection services) =>
        services
            .AddSingleton<WorkCalendar>()
            .AddSingleton<Dashboards>()
            .AddSingleton<DossierReader>()
            .AddSingleton<PermitInstruments>();
}
