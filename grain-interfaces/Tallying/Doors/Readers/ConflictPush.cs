namespace Actors.Tallying;

/// <summary>Notifies a reader's pages that one of its scans conflicts with a scan of another reader.</summary>
[GenerateSerializer, Immutable, Alias("actors.tallying.conflict-push")]
public sealed record ConflictPush(ScanConflict Conflict) : Push;
