namespace Actors.Api.Tallying;

/// <summary>The progress of voiding a reader's scans.</summary>
/// <param name="Voided">The number of entries and exits that have been undone so far.</param>
/// <param name="Failed">The number of scans that could not be undone yet. They are retried.</param>
/// <param name="TooOld">The number of scans that still count, because they are older than the log's retention.</param>
public sealed record VoidProgress(
    BulkScanStatus Status,
    DateTimeOffset RequestedAt,
    long Voided,
    long Failed,
    long TooOld
)
{
    internal static VoidProgress From(BulkScanProgress progress) =>
        new(progress.Status, progress.RequestedAt, progress.Written, progress.Failed, progress.TooOld);
}
