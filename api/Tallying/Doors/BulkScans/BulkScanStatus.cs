namespace Actors.Api.Tallying.Doors;

// Generated clients know WorkStatus by this name, so the OpenAPI document keeps it.

/// <summary>The status of a void, or of checking everybody out.</summary>
public enum BulkScanStatus
{
    /// <summary>The scan log is being processed.</summary>
    Running = WorkStatus.Running,

    /// <summary>Some certificates failed, and are retried every minute. All others have been processed.</summary>
    Retrying = WorkStatus.Retrying,

    /// <summary>All events are stored.</summary>
    Done = WorkStatus.Done,
}
