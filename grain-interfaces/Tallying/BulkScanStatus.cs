namespace Actors.Tallying;

/// <summary>The status of a <see cref="BulkScanCommand"/>.</summary>
[GenerateSerializer, Alias("actors.tallying.bulk-scan-status")]
public enum BulkScanStatus
{
    /// <summary>The scan log is being processed.</summary>
    Running = 0,

    /// <summary>Some certificates failed, and are retried every minute. All others have been processed.</summary>
    Retrying = 1,

    /// <summary>All events are stored.</summary>
    Done = 2,
}
