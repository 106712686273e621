namespace Actors.Printing;

/// <summary>
/// Submits print jobs to one terminal, keyed by the terminal's ID. The key must come from a resolved QR token or an
/// authenticated terminal, never directly from a request.
/// </summary>
[Alias("actors.printing.submission")]
public interface IPrintSubmissionGrain : IGrainWithStringKey
{
    /// <summary>
    /// Reserves the owners' sheets, queues the job at the terminal and binds the files to it. Idempotent by job ID.
    /// </summary>
    /// <remarks>
    /// If the submission is interrupted, the grain settles it without the caller, normally within a minute. A job that
    /// reached the terminal is bound to its files. Otherwise, its sheets are released.
    /// </remarks>
    [Alias("submit"), Idempotent]
    Task<PrintSubmissionOutcome> SubmitAsync(QueuePrint command);
}
