namespace Actors.Jobs;

/// <summary>Elects the leader of a job: the one process in the cluster that runs it.</summary>
public interface IJobLeader
{
    /// <summary>
    /// Returns whether this process is the job's leader. During a change of leader, there may briefly be two leaders or
    /// no leader.
    /// </summary>
    ValueTask<bool> IsLeaderAsync(string job, CancellationToken cancellationToken);
}
