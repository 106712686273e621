namespace Actors.Jobs;

/// <summary>Selects the process that runs a job, from the processes that host it.</summary>
public interface IJobLeader
{
    /// <summary>Returns whether this process is the leader. During a takeover, there can be two or none.</summary>
    ValueTask<bool> IsLeaderAsync(string job, CancellationToken cancellationToken);
}
