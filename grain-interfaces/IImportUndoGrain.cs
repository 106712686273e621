namespace Actors;

/// <summary>The methods of every grain that undoes an import.</summary>
[Alias("actors.import-undo")]
public interface IImportUndoGrain : IGrainWithStringKey
{
    /// <summary>Starts the undo in the background, or retries it now. It finishes even after a crash.</summary>
    /// <param name="total">The number of the import's records, for the progress.</param>
    [Alias("start"), Idempotent]
    Task StartAsync(int total);

    /// <summary>Returns the progress. The status is done unless an undo is unfinished.</summary>
    [Alias("progress"), Idempotent, AlwaysInterleave]
    Task<WorkProgress> GetProgressAsync();
}
