namespace Actors.Permits;

/// <summary>Has dossiers looked at whose delay is over, and wakes the schedules. Every silo does; what is done already changes nothing.</summary>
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
        // what fails is due again in the next round, beside the others: less than a batch that is done with ends this one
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

/// <summary>Registers what permits need; options, storage and the mail queue come from the host.</summary>
internal static class PermitServiceCollectionExtensions
{
    /// <summary>What the grains need, and the scheduler of a silo.</summary>
    public static IServiceCollection AddPermits(this IServiceCollection services) =>
        services
            .AddPermitRules()
            .AddSingleton<AlertRules>()
            .AddSingleton<IDossierSource, KintoSource>()
            .AddSingleton<IPermitMails, PermitMails>()
            .AddSingleton<PermitJobs>()
            .AddHostedService<PermitScheduler>();

    /// <summary>What a front needs as well.</summary>
    public static IServiceCollection AddPermitRules(this IServiceCollection services) =>
        services
            .AddSingleton<WorkCalendar>()
            .AddSingleton<Dashboards>()
            .AddSingleton<DossierReader>()
            .AddSingleton<PermitInstruments>();
}
