namespace Actors.Tallying;

/// <summary>The progress of a <see cref="BulkScanCommand"/>.</summary>
/// <param name="Written">
/// The number of undos or exits. It may omit events that were stored just before a crash or after a timeout.
/// </param>
/// <param name="Failed">The number of events and walk-ins that the latest attempt could not process.</param>
/// <param name="TooOld">The number of scans that cannot be voided, because their retention period has ended.</param>
/// <param name="RevokedWalkIns">
/// The number of walk-ins that a void has revoked. Like <paramref name="Written"/>, it can be too low after a failure.
/// </param>
[GenerateSerializer, Immutable, Alias("actors.tallying.bulk-scan-progress")]
public sealed record BulkScanProgress(
    WorkStatus Status,
    DateTimeOffset RequestedAt,
    long Written = 0,
    long Failed = 0,
    long TooOld = 0,
    long RevokedWalkIns = 0
)
{
    public WorkProgress ToWorkProgress() => new(Status, Written, Total: null, Failed);
}
