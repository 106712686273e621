namespace Actors;

/// <summary>Undoes an import of permits or members. Each has its own grain type, keyed by the import's ID.</summary>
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
