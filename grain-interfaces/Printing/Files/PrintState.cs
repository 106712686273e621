namespace Actors.Printing;

/// <summary>The state of a print job.</summary>
[GenerateSerializer, Alias("actors.printing.state")]
public enum PrintState
{
    /// <summary>The job is waiting for the terminal.</summary>
    Queued = 0,

    /// <summary>
    /// The terminal has received the job. print-api terminals report no progress, so this is their final state.
    /// </summary>
    Taken = 1,

    /// <summary>The job is printing.</summary>
    Printing = 2,

    /// <summary>The printer has stopped, for example because it is out of paper or toner.</summary>
    Stopped = 3,

    /// <summary>The job was printed.</summary>
    Done = 4,

    /// <summary>The terminal could not print the job.</summary>
    Failed = 5,

    /// <summary>The terminal disconnected after receiving the job, so the outcome is unknown.</summary>
    Unknown = 6,

    /// <summary>
    /// The job was cancelled: by its sender, by staff, or for one of <see cref="CancelReasons"/>.
    /// </summary>
    Cancelled = 7,
}
