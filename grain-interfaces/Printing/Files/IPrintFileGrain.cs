namespace Actors.Printing;

/// <summary>A file to print, keyed by its PIN. When the file expires, the PIN can be reused.</summary>
[Alias("actors.printing.file")]
public interface IPrintFileGrain : IGrainWithStringKey
{
    /// <summary>Reserves this PIN for a new file. Idempotent by file ID.</summary>
    /// <returns>The file, or null if another file already has the PIN.</returns>
    [Alias("reserve"), Idempotent]
    Task<PrintFileInfo?> ReserveAsync(ReservePrintFile command);

    /// <summary>Returns the file, or null if the PIN is not in use.</summary>
    [Alias("get"), Idempotent, ReadOnly]
    Task<PrintFileInfo?> GetAsync();

    /// <summary>
    /// Attaches an uploaded PDF, already saved in the file store, to this file. Fails if the file already has different
    /// content.
    /// </summary>
    [Alias("accept"), Idempotent]
    Task<PrintFileOutcome> AttachContentAsync(AttachPrintContent command);

    /// <summary>Changes the print options. If the new options are invalid, nothing changes.</summary>
    [Alias("change"), Idempotent]
    Task<PrintFileOutcome> ChangeAsync(PrintOptionsChange change);

    /// <summary>Returns the file to a terminal at which the PIN was entered. The file then counts as printed.</summary>
    /// <remarks>
    /// Calls from the same terminal within one minute count as one print if the options match, and the terminal has not
    /// downloaded the file in between. A new print cancels the jobs in which the file has not begun.
    /// </remarks>
    [Alias("take"), Idempotent]
    Task<FetchByPinOutcome> FetchForPrintingAsync(string terminal);

    /// <summary>Cancels the jobs in which this file has not begun, at all terminals. Call it before a new job is queued.</summary>
    [Alias("replace-jobs"), Idempotent]
    Task CancelReplacedJobsAsync(Guid file);

    /// <summary>Records which job, at which terminal, prints this file. Call it after the job is queued.</summary>
    /// <returns>
    /// False if this PIN no longer belongs to <paramref name="file"/>, or the file has no content yet.
    /// </returns>
    [Alias("bind-job"), Idempotent]
    Task<bool> RecordJobAsync(Guid file, PrintJobLocation job);

    /// <summary>
    /// Cancels the file's unfinished jobs at all terminals. A job that goes on printing becomes the file's latest job.
    /// </summary>
    /// <param name="force">Whether to also cancel the jobs that have begun.</param>
    /// <returns><see cref="CancelStatus.Cancelled"/> only if no job goes on printing.</returns>
    [Alias("cancel-jobs"), Idempotent]
    Task<CancelStatus> CancelJobsAsync(bool force);

    /// <summary>
    /// Adds this file to the searchable list of files that the help desk uses. The entry includes the progress of the
    /// file's latest print.
    /// </summary>
    /// <returns>False if the PIN has no uploaded file.</returns>
    [Alias("add-to-list"), Idempotent]
    Task<bool> AddToHelpDeskListAsync();

    /// <summary>
    /// Deletes the file and frees its PIN. Also cancels the file's jobs that no terminal has received yet.
    /// </summary>
    /// <returns>False if the PIN was not in use.</returns>
    [Alias("delete"), AtMostOnce]
    Task<bool> DeleteAsync();

    /// <summary>Deletes the file if it has expired. Returns whether a file was deleted.</summary>
    [Alias("expire"), Idempotent]
    Task<bool> DeleteIfExpiredAsync();

    /// <summary>Deletes the file, even an expired one, unless the PIN now belongs to another owner's file.</summary>
    [Alias("delete-if-owned-by"), Idempotent]
    Task DeleteIfOwnedByAsync(long member);
}
