namespace Actors.Jobs;

/// <summary>
/// Makes the oldest active silo the leader of all jobs. This needs no database access, and the next silo takes over as
/// soon as Orleans declares the leader dead.
/// </summary>
public sealed class SiloJobLeader(IClusterMembershipService membership, ILocalSiloDetails self) : IJobLeader
{
    public ValueTask<bool> IsLeaderAsync(string job, CancellationToken cancellationToken)
    {
        var leader = FindLeader(membership.CurrentSnapshot.Members.Values);
        return ValueTask.FromResult(leader is not null && leader.Equals(self.SiloAddress));
    }

    /// <summary>
    /// Returns the active silo that started first, or null if none is active. Orleans calls a silo's start time its
    /// generation.
    /// </summary>
    internal static SiloAddress? FindLeader(IEnumerable<ClusterMember> members) =>
        members
            .Where(member => member.Status is SiloStatus.Active)
            .Select(member => member.SiloAddress)
            .OrderBy(silo => silo.Generation)
            .ThenBy(silo => silo)
            .FirstOrDefault();
}
