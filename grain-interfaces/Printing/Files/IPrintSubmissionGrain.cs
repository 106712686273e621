namespace Actors.Printing;

/// <summary>
/// Submits print jobs to one terminal. The grain's key is the terminal's ID. Take that ID from a QR token lookup or
/// from the terminal's API token, never from user input.
/// </summary>
[Alias("actors.printing.submission")]
public interface IPrintSubmissionGrain : IGrainWithStringKey
{
    /// <summary>
    /// Reserves sheets in the file owners' quotas, queues the job at the terminal, and records the job on each file.
    /// Idempotent by job ID.
    /// </summary>
    /// <remarks>
    /// After an interruption, the grain recovers automatically, normally within a minute. If the job was queued, the
    /// grain records it on the files. Otherwise, it removes the quota reservations.
    /// </remarks>
    [Alias("submit"), Idempotent]
    Task<PrintSubmissionOutcome> SubmitAsync(QueuePrintJob command);

    /// <summary>Removes the stored submissions that have a file of one of these members.</summary>
    [Alias("forget-members"), Idempotent]
    Task ForgetMembersAsync(ImmutableArray<long> members);
}
