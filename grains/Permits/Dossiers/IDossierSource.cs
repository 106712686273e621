namespace Actors.Permits;

/// <summary>An external system that dossiers are synchronized from.</summary>
public interface IDossierSource
{
    /// <summary>
    /// Saves changed dossiers and deletes those that the source deleted. The operation is idempotent.
    /// </summary>
    /// <param name="since">The time from which to fetch changes, or null to fetch all dossiers.</param>
    /// <returns>The number of dossiers that were created, updated or deleted.</returns>
    /// <exception cref="IOException">
    /// A request failed or a response was truncated. Retry the whole synchronization.
    /// </exception>
    Task<long> SyncAsync(DateTimeOffset? since, CancellationToken cancellationToken);
}
