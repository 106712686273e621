namespace Actors;

/// <summary>The status of work that continues in the background.</summary>
[GenerateSerializer, Alias("actors.work-status")]
public enum WorkStatus
{
    /// <summary>Items are being processed.</summary>
    Running = 0,

    /// <summary>A part of the work failed, and is retried every minute.</summary>
    Retrying = 1,

    /// <summary>The work has ended.</summary>
    Done = 2,
}
