namespace Actors.Tallying;

/// <summary>
/// Limits the number of certificates whose metadata a reader may read per minute, across all API processes. The count
/// is kept in memory only, so a silo restart resets it.
/// </summary>
[Alias("actors.tallying.metadata-quota")]
public interface IMetadataQuotaGrain : IGrainWithStringKey
{
    /// <summary>
    /// Counts a read of a certificate's metadata. Retrying is safe, because each certificate counts only once per
    /// minute.
    /// </summary>
    /// <returns>Null if the read is allowed. Otherwise, how long the reader must wait.</returns>
    [Alias("acquire"), Idempotent]
    Task<TimeSpan?> AcquireAsync(Guid certificate);
}
