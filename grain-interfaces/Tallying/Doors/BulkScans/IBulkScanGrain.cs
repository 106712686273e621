namespace Actors.Tallying;

/// <summary>
/// Writes staff events for many certificates: it voids a reader's scans and walk-ins, or checks everybody out. There is
/// one grain for each reader and for each zone, and one for all zones of a campaign.
/// </summary>
/// <remarks>The work runs in the background. It is resumed after a crash, and retried until it is complete.</remarks>
[Alias("actors.tallying.bulk-scan")]
public interface IBulkScanGrain : IGrainWithStringKey
{
    /// <summary>
    /// Stores the command and starts it. If an earlier command is unfinished, this one takes over its work.
    /// </summary>
    [Alias("start"), Idempotent]
    Task StartAsync(BulkScanCommand command);

    /// <summary>Returns the progress of the latest command, or null if there has been none.</summary>
    [Alias("progress"), Idempotent, AlwaysInterleave]
    Task<BulkScanProgress?> GetProgressAsync();

    /// <summary>Stops the work and deletes the command, because its campaign is being erased.</summary>
    [Alias("clear"), Idempotent]
    Task ClearAsync();
}
