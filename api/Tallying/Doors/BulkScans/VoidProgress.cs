namespace Actors.Api.Tallying.Doors;

/// <summary>The progress of voiding scans.</summary>
/// <param name="Voided">The number of entries and exits that have been undone so far.</param>
/// <param name="Failed">The number of scans and walk-ins that could not be processed yet. They are retried.</param>
/// <param name="TooOld">The number of scans that still count, because they are older than the log's retention.</param>
/// <param name="RevokedWalkIns">The number of the reader's walk-ins that have been revoked so far.</param>
public sealed record VoidProgress(
    BulkScanStatus Status,
    DateTimeOffset RequestedAt,
    long Voided,
    long Failed,
    long TooOld,
    long RevokedWalkIns
)
{
    internal static VoidProgress From(BulkScanProgress progress) =>
        new(
            (BulkScanStatus)progress.Status,
            progress.RequestedAt,
            progress.Written,
            progress.Failed,
            progress.TooOld,
            progress.RevokedWalkIns
        );
}
