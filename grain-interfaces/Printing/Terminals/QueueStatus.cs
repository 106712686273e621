namespace Actors.Printing;

/// <summary>The result of queuing a job or command.</summary>
[GenerateSerializer, Alias("actors.printing.queue-status")]
public enum QueueStatus
{
    /// <summary>The job or command was queued by this call or an earlier one.</summary>
    Queued = 0,

    /// <summary>The QR token is unknown, expired or already used, or the terminal was removed.</summary>
    UnknownToken = 1,

    /// <summary>The terminal's queue is full.</summary>
    Full = 2,
}
