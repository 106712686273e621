namespace Actors.Jobs;

/// <summary>Runs a <see cref="ClusterJob"/> if this process is its leader and the job is due.</summary>
public sealed class JobScheduler(IJobLeader leader, JobRunStore runs, TimeProvider time)
{
    /// <summary>How often the leader checks whether a job with a longer interval is due.</summary>
    internal static TimeSpan CheckInterval { get; } = TimeSpan.FromMinutes(1);

    /// <summary>More frequent jobs run on every tick of the leader, which saves a database write per run.</summary>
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

        // Compare the absolute difference, so that a run recorded under a wrong clock cannot suspend the job for long.
        var now = time.GetUtcNow();
        if (await runs.FindLastRunAsync(job, cancellationToken) is { } last && (now - last).Duration() < interval)
        {
            return;
        }

        // A run that fails or is interrupted is not recorded, so the job stays due for this leader or the next.
        await run(cancellationToken);
        await runs.SaveLastRunAsync(job, now, cancellationToken);
    }
}
