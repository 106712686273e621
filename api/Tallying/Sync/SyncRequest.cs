namespace Actors.Api.Tallying;

/// <summary>A validated sync request from a reader page.</summary>
/// <param name="After">The log position after which to list events, or 0 for the last 24 hours.</param>
/// <param name="NumericCursor">Whether the sender is a legacy client, which uses a numeric cursor.</param>
/// <param name="ReaderNow">The reader's clock when it sent the request, if provided.</param>
/// <param name="Limit">The maximum number of events to return, or 0 for none.</param>
/// <param name="More">Whether the reader's upload continues in another request.</param>
/// <param name="Unsent">The number of scans still queued on the device, if provided.</param>
/// <param name="Relayed">Whether another reader's phone relayed the scans.</param>
internal sealed record SyncRequest(
    ImmutableArray<ScanReport> Scans,
    long After,
    bool NumericCursor,
    DateTimeOffset? ReaderNow,
    int Limit,
    bool More,
    int? Unsent = null,
    bool Relayed = false
)
{
    /// <summary>The maximum number of scans in one request.</summary>
    public const int MaxScans = 10_000;

    public const int DefaultLimit = 500;
    public const int MaxLimit = 1_000;
}
