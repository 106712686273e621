namespace Actors.Jobs;

/// <summary>
/// The base class for periodic jobs that must run in only one process of the cluster. Every process that hosts the job
/// has a timer. On each tick, <see cref="JobScheduler"/> decides whether this process runs the job.
/// </summary>
/// <remarks>The job must be idempotent, because two runs can overlap while the leader changes.</remarks>
public abstract class ClusterJob : PeriodicService
{
    /// <summary>
    /// The delay after startup before checking whether the job is due. It gives the silo time to join the cluster.
    /// </summary>
    private static readonly TimeSpan s_firstCheckDelay = TimeSpan.FromSeconds(10);

    private readonly TimeSpan _interval;
    private readonly JobScheduler _scheduler;

    protected ClusterJob(TimeSpan interval, JobScheduler scheduler, TimeProvider time, ILogger logger)
        : base(GetTickInterval(interval), time, logger, GetFirstDelay(interval))
    {
        _interval = interval;
        _scheduler = scheduler;
    }

    private protected virtual bool NeedsTrustedDate => false;

    private protected sealed override async Task OnTickAsync(CancellationToken cancellationToken)
    {
        if (!NeedsTrustedDate || !await _scheduler.Dates.IsInDoubtAsync(cancellationToken))
        {
            await _scheduler.RunIfDueAsync(GetType().Name, _interval, RunOnceAsync, cancellationToken);
        }
    }

    private static TimeSpan GetTickInterval(TimeSpan interval) =>
        JobScheduler.StoresLastRun(interval) ? JobScheduler.CheckInterval : interval;

    private static TimeSpan GetFirstDelay(TimeSpan interval) =>
        JobScheduler.StoresLastRun(interval) ? s_firstCheckDelay : interval;
}
