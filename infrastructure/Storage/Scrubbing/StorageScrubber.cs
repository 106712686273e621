namespace Actors.Storage;

/// <summary>
/// Removes the remnants of deleted data from the database's files. This base class serves PostgreSQL, whose files are
/// beyond our reach, and does nothing.
/// </summary>
public class StorageScrubber
{
    /// <summary>Removes the remnants of everything that was deleted or overwritten before this call.</summary>
    /// <returns>False if that is not possible now. Call the method again later.</returns>
    public virtual Task<bool> TryScrubAsync(CancellationToken cancellationToken) => Task.FromResult(true);

    /// <summary>Rewrites the files from their live rows, which also removes what other programs have left.</summary>
    /// <returns>False if that is not possible now. Call the method again later.</returns>
    internal virtual Task<bool> TryRebuildAsync(CancellationToken cancellationToken) => Task.FromResult(true);

    /// <summary>Returns whether no ticket has been scanned or changed for a minute.</summary>
    internal virtual Task<bool> IsQuietAsync(CancellationToken cancellationToken) => Task.FromResult(true);
}
