namespace Actors.Api.Operations;

/// <summary>The state of the Redis server that holds the cluster's membership.</summary>
/// <param name="Responds">Whether this process can read the membership.</param>
/// <param name="RestoredAt">When silos last restored a membership that Redis had lost, or null.</param>
public sealed record RedisStatus(bool Responds, DateTimeOffset? RestoredAt);
