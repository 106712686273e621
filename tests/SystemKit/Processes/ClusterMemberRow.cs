namespace Actors.SystemKit;

/// <summary>A silo's row in the Orleans membership table.</summary>
/// <param name="Id">The silo's address and port.</param>
/// <param name="Generation">The number by which Orleans tells restarts of the same silo apart.</param>
/// <param name="Status">Joining, active or leaving.</param>
/// <param name="HasRecentHeartbeat">Whether the silo wrote a heartbeat in the last 15 seconds.</param>
public sealed record ClusterMemberRow(string Id, int Generation, SiloStatus Status, bool HasRecentHeartbeat);
