using Actors.Operations;

namespace Actors.Permits;

/// <summary>Starts the permit jobs that are due, raises alerts for overdue dossiers, and records their number.</summary>
internal sealed class PermitScheduler(
    IGrainFactory grains,
    DossierQueries dossiers,
    FigureObserver observer,
    SignalBus signals,
    DateGuard dates,
    JobScheduler scheduler,
    TimeProvider time,
    ILogger<PermitScheduler> logger
) : ClusterJob(s_interval, scheduler, time, logger)
{
    /// <summary>Published when a dossier, a source or a run is stored.</summary>
    internal const string SignalName = "permits";

    private const int BatchSize = 2_000;

    /// <summary>A scheduled job or an alert can be this late.</summary>
    private static readonly TimeSpan s_interval = TimeSpan.FromSeconds(5);

    protected override IEnumerable<Signal> WakeSignals => [signals[SignalName]];

    protected override async Task RunOnceAsync(CancellationToken cancellationToken)
    {
        // With a wrong date, these jobs would delete valid permits and email false alerts.
        if (await dates.IsInDoubtAsync(cancellationToken))
        {
            return;
        }

        var dueTimes = new List<DateTimeOffset?>();
        await FanOut.RunStepsAsync(
            [
                () => WakeSchedulesAsync(dueTimes, cancellationToken),
                () => EvaluateDueDossiersAsync(cancellationToken),
                () => observer.RecordAsync(cancellationToken),
            ],
            cancellationToken
        );
        dueTimes.Add(await dossiers.FindEarliestDueTimeAsync(cancellationToken));
        Sleep(dueTimes.Min());
    }

    private Task WakeSchedulesAsync(List<DateTimeOffset?> dueTimes, CancellationToken cancellationToken) =>
        FanOut.ForEachSequentiallyAsync(
            PermitJobs.AllJobNames,
            async job => dueTimes.Add(await grains.GetPermitJobGrain(job).WakeAsync().WaitAsync(cancellationToken)),
            cancellationToken
        );

    private async Task EvaluateDueDossiersAsync(CancellationToken cancellationToken)
    {
        // Fetch another batch only if this one was full and every dossier in it changed. An unchanged dossier stays due
        // and would be fetched again, which could loop forever.
        long done;
        do
        {
            var due = await dossiers.ListKeysDueForEvaluationAsync(Time.GetUtcNow(), BatchSize, cancellationToken);
            done = await FanOut.RunAndCountAsync(
                due,
                FanOut.DefaultLimit,
                key => grains.GetDossierGrain(key).EvaluateAlertsAsync().WaitAsync(cancellationToken),
                cancellationToken
            );
        } while (done == BatchSize);
    }
}
