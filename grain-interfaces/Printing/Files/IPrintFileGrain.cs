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

    /// <summary>
    /// Adds this file to the searchable list of files that the help desk uses. The entry includes the progress of the
    /// file's latest print.
    /// </summary>
    /// <returns>False if the PIN has no uploaded file.</returns>
    [Alias("add-to-list"), Idempotent]
    Task<bool> AddToHelpDeskListAsync();

    /// <summary>
    /// Deletes the file and frees its PIN. Also cancels its waiting and paused prints.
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
