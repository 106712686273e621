namespace Actors.Tallying;

/// <summary>
/// Limits the distinct certificates whose metadata one reader reads in a minute, across all API processes. Kept in
/// memory only: a restart grants one extra quota.
/// </summary>
[Alias("actors.tallying.metadata-quota")]
public interface IMetadataQuotaGrain : IGrainWithStringKey
{
    /// <summary>Counts a read. May be retried, because a certificate counts once per minute.</summary>
    /// <returns>Null if the read is allowed; otherwise the time until the quota has room again.</returns>
    [Alias("acquire"), Idempotent]
    Task<TimeSpan?> AcquireAsync(Guid certificate);
}
