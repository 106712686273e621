namespace Actors.SystemKit;

/// <summary>A row of the membership table for a silo that is not dead.</summary>
/// <param name="Id">The silo's address and port.</param>
/// <param name="Generation">The Orleans generation, which changes with each restart.</param>
/// <param name="Status">Joining, active or leaving.</param>
/// <param name="HasRecentHeartbeat">Whether the silo wrote a heartbeat in the last 15 seconds.</param>
public sealed record ClusterMemberRow(string Id, int Generation, SiloStatus Status, bool HasRecentHeartbeat);
