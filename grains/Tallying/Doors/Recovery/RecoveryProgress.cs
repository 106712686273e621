namespace Actors.Tallying.Doors;

/// <summary>How far the readers have come with sending their scans again since an epoch began.</summary>
/// <param name="RecoveredScans">How many scans were missing from the log and have come back.</param>
/// <param name="AwaitedReaders">The readers that were in use before the epoch and have not sent all their scans.</param>
public sealed record RecoveryProgress(long RecoveredScans, IReadOnlyList<AwaitedReader> AwaitedReaders);
