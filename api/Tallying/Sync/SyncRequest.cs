namespace Actors.Api.Tallying;

/// <summary>A validated sync request from a reader page.</summary>
/// <param name="AfterPosition">The log position after which to list events, or 0 for the last 24 hours.</param>
/// <param name="UsesNumericCursor">Whether the sender is a legacy client, which uses a numeric cursor.</param>
/// <param name="ReaderNow">The reader's clock when it sent the request, if provided.</param>
/// <param name="PageSize">The maximum number of events to return, or 0 for none.</param>
/// <param name="HasMoreScans">Whether the reader's upload continues in another request.</param>
/// <param name="UnsentScanCount">The number of scans still queued on the device, if provided.</param>
/// <param name="IsRelayed">Whether another reader's phone relayed the scans.</param>
internal sealed record SyncRequest(
    ImmutableArray<ScanReport> Scans,
    long AfterPosition,
    bool UsesNumericCursor,
    DateTimeOffset? ReaderNow,
    int PageSize,
    bool HasMoreScans,
    int? UnsentScanCount = null,
    bool IsRelayed = false
)
{
    /// <summary>The maximum number of scans in one request.</summary>
    public const int MaxScans = 10_000;

    public const int DefaultPageSize = 500;
    public const int MaxPageSize = 1_000;
}
