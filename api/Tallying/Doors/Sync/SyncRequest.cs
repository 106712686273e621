namespace Actors.Api.Tallying.Doors;

/// <summary>A validated sync request from a reader page.</summary>
/// <param name="AfterPosition">The log position after which to list events, or 0 if the client has no cursor.</param>
/// <param name="Dialect">The dialect in which the client has written the request.</param>
/// <param name="ReaderNow">The reader's clock when it sent the request, if provided.</param>
/// <param name="PageSize">The maximum number of events to return, or 0 for none.</param>
/// <param name="HasMoreScans">Whether the reader's upload continues in another request.</param>
/// <param name="UnsentScanCount">The number of scans still queued on the device, if provided.</param>
/// <param name="IsRelayed">Whether another reader's phone relayed the scans.</param>
/// <param name="Barcodes">
/// The barcodes of the scans that name no certificate, by index in <paramref name="Scans"/>. Null if there are none.
/// </param>
/// <param name="IsResent">Whether the scans were acknowledged in an earlier epoch, and have their stored times.</param>
/// <param name="Receipt">
/// The client's last <see cref="LogReceipt"/>. It is empty if the client has none yet, and null if it wants none.
/// </param>
/// <param name="Device">See <see cref="SyncScans.Device"/>.</param>
/// <param name="DeviceSyncedAt">See <see cref="SyncScans.DeviceSyncedAt"/>.</param>
internal sealed record SyncRequest(
    ImmutableArray<ScanReport> Scans,
    long AfterPosition,
    SyncDialect Dialect,
    DateTimeOffset? ReaderNow,
    int PageSize,
    bool HasMoreScans,
    int? UnsentScanCount = null,
    bool IsRelayed = false,
    IReadOnlyDictionary<int, string>? Barcodes = null,
    bool IsResent = false,
    string? Receipt = null,
    Guid? Device = null,
    DateTimeOffset? DeviceSyncedAt = null
)
{
    /// <summary>The maximum number of scans in one request.</summary>
    public const int MaxScans = 10_000;

    public const int DefaultPageSize = 500;
    public const int MaxPageSize = 1_000;

    /// <summary>Returns the query for the campaign's new events, or null if the client wants none.</summary>
    public ListEvents? ToEventQuery() =>
        PageSize > 0 ? new ListEvents(Dialect.GetListStart(AfterPosition), PageSize) : null;
}
