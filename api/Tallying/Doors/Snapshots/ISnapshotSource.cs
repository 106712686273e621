namespace Actors.Api.Tallying.Doors;

/// <summary>Builds the snapshots for a <see cref="SnapshotCache"/>.</summary>
internal interface ISnapshotSource
{
    Task<Snapshot> BuildAsync(SnapshotKey key, CancellationToken cancellationToken);

    /// <summary>Returns whether the snapshot may contain an attendee who has been erased since.</summary>
    Task<bool> HasErasedDataAsync(SnapshotKey key, Snapshot snapshot, CancellationToken cancellationToken);

    /// <summary>Returns whether a phone that starts from this snapshot would have little to catch up.</summary>
    Task<bool> IsRecentAsync(SnapshotKey key, Snapshot snapshot, CancellationToken cancellationToken);
}
