namespace Actors.Storage;

/// <summary>A period in which the database has lost no acknowledged write.</summary>
/// <param name="Id">Identifies the epoch to clients. It says nothing about the order of epochs.</param>
/// <param name="StartedAt">When the failover or restore was detected.</param>
public sealed record DatabaseEpoch(Guid Id, DateTimeOffset StartedAt, EpochReason Reason)
{
    /// <summary>The epoch of a database that has never been restored or failed over.</summary>
    public static DatabaseEpoch Initial { get; } = new(Guid.Empty, DateTimeOffset.UnixEpoch, EpochReason.Initial);
}
