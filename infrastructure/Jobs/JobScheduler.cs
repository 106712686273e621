using Actors.Operations;

namespace Actors.Jobs;

/// <summary>Runs a <see cref="ClusterJob"/> if this process is its leader and the job is due.</summary>
public sealed class JobScheduler(IJobLeader leader, JobRunStore runs, DateGuard dates, TimeProvider time)
{
    /// <summary>How often to check whether a job is due, for jobs that run less often than this.</summary>
    internal static TimeSpan CheckInterval { get; } = TimeSpan.FromMinutes(1);

    internal DateGuard Dates => dates;

    /// <summary>
    /// Returns whether the time of a job's last run is stored in the database. It is not stored for a job that runs at
    /// least once a minute. Such a job runs on every timer tick, which saves a write per run.
    /// </summary>
    internal static bool StoresLastRun(TimeSpan interval) => interval > CheckInterval;

    internal async Task RunIfDueAsync(
        string job,
        TimeSpan interval,
        Func<CancellationToken, Task> run,
        CancellationToken cancellationToken
    )
    {
        if (!await leader.IsLeaderAsync(job, cancellationToken))
        {
            return;
        }

        if (!StoresLastRun(interval))
        {
            await run(cancellationToken);
            return;
        }

        // Use the absolute time difference, because a wrong clock may have dated the last run in the future. The job
        // would otherwise not run again until that date.
        var now = time.GetUtcNow();
        if (await runs.FindLastRunAsync(job, cancellationToken) is { } last && (now - last).Duration() < interval)
        {
            return;
        }

        // Save the time only after the run has succeeded, so that a failed or interrupted job stays due.
        await run(cancellationToken);
        await runs.SaveLastRunAsync(job, now, cancellationToken);
    }
}
