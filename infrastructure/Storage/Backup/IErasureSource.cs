namespace Actors.Storage;

/// <summary>Reads the erasures from the database, for the list that is kept beside the backups.</summary>
public interface IErasureSource
{
    /// <summary>Returns all erasures, including pending ones.</summary>
    Task<IReadOnlyList<KnownErasure>> ListAsync(CancellationToken cancellationToken);
}
