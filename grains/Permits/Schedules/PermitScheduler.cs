namespace Actors.Permits;

/// <summary>Periodically starts due schedules and re-evaluates dossiers whose deadline has passed.</summary>
internal sealed class PermitScheduler(
    IGrainFactory grains,
    DossierStore dossiers,
    AlertStore alerts,
    IOptions<PermitOptions> options,
    JobScheduler scheduler,
    TimeProvider time,
    ILogger<PermitScheduler> logger
) : ClusterJob(options.Value.SweepInterval, scheduler, time, logger)
{
    private const int BatchSize = 2_000;

    protected override Task RunOnceAsync(CancellationToken cancellationToken) =>
        FanOut.RunStepsAsync(
            [
                () => WakeSchedulesAsync(cancellationToken),
                () => EvaluateDueDossiersAsync(cancellationToken),
                () => alerts.BackfillAsync(cancellationToken),
            ],
            cancellationToken
        );

    private Task WakeSchedulesAsync(CancellationToken cancellationToken) =>
        FanOut.ForEachSequentiallyAsync(
            PermitJobs.AllJobNames,
            job => grains.GetScheduleGrain(job).WakeAsync().WaitAsync(cancellationToken),
            cancellationToken
        );

    private async Task EvaluateDueDossiersAsync(CancellationToken cancellationToken)
    {
        // Continue with another batch only if this one was full and every dossier in it changed. A dossier that did not
        // change would be fetched again, so the loop might never end.
        long done;
        do
        {
            var due = await dossiers.ListDueKeysAsync(Time.GetUtcNow(), BatchSize, cancellationToken);
            done = await FanOut.RunAndCountAsync(
                due,
                options.Value.FanOut,
                key => grains.GetDossierGrain(key).EvaluateAsync().WaitAsync(cancellationToken),
                cancellationToken
            );
        } while (done == BatchSize);
    }
}
