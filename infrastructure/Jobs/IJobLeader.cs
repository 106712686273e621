namespace Actors.Jobs;

/// <summary>Elects the leader of a job: the one process in the cluster that runs it.</summary>
public interface IJobLeader
{
    /// <summary>
    /// Returns whether this process is the job's leader. While the leader changes, two processes or none may get true.
    /// </summary>
    ValueTask<bool> IsLeaderAsync(string job, CancellationToken cancellationToken);
}
