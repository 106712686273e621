namespace Actors.Tallying;

/// <summary>A batch of scans that a reader page uploads.</summary>
/// <param name="Events">At most 1,000 scans. The API process splits a larger upload into several batches.</param>
/// <param name="ReaderNow">The reader's clock when it sent the request, or null if not reported.</param>
/// <param name="More">Whether the upload continues with another batch.</param>
/// <param name="List">An optional query for the campaign's scan events, which are returned with the results.</param>
/// <param name="Unsent">
/// The number of scans that the page has yet to upload after this batch, or null if not reported.
/// </param>
/// <param name="Relayed">
/// Whether another reader's phone uploaded the scans on this reader's behalf, or they are being sent again. Such a batch
/// does not update this reader's last sync time.
/// </param>
/// <param name="Device">The ID in the sending device's receipt, or null if it has none.</param>
/// <param name="DeviceSyncedAt">
/// When the device that made the scans last had nothing to upload, according to a statement that the API signed. Null
/// if it has none.
/// </param>
[GenerateSerializer, Immutable, Alias("actors.tallying.sync-scans")]
public sealed record SyncScans(
    ImmutableArray<ScanReport> Events,
    DateTimeOffset? ReaderNow,
    bool More = false,
    ListEvents? List = null,
    int? Unsent = null,
    bool Relayed = false,
    Guid? Device = null,
    DateTimeOffset? DeviceSyncedAt = null
);
