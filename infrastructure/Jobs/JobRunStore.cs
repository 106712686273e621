namespace Actors.Jobs;

/// <summary>Stores when the last successful run of each job started.</summary>
public sealed class JobRunStore(Tables tables)
{
    /// <summary>Returns when the job's last successful run started, or null if there was none.</summary>
    internal ValueTask<DateTimeOffset?> FindLastRunAsync(string job, CancellationToken cancellationToken) =>
        tables.FindAsync<DateTimeOffset?>(
            "SELECT started_at FROM job_run WHERE job = @job",
            new { job },
            cancellationToken
        );

    internal async Task SaveLastRunAsync(string job, DateTimeOffset startedAt, CancellationToken cancellationToken) =>
        await tables.WriteAsync(
            """
            INSERT INTO job_run (job, started_at) VALUES (@job, @startedAt)
            ON CONFLICT (job) DO UPDATE SET started_at = excluded.started_at
            """,
            new { job, startedAt },
            cancellationToken
        );

    /// <summary>Forgets a job's last run, so that the job is due.</summary>
    internal async Task ForgetLastRunAsync(string job, CancellationToken cancellationToken) =>
        await tables.WriteAsync("DELETE FROM job_run WHERE job = @job", new { job }, cancellationToken);
}
