namespace Actors;

/// <summary>
/// Counts callers' wrong guesses, so that rate limits apply across all API processes. The callers are spread over
/// several of these grains. The counts are kept only in memory, and are lost if the silo fails.
/// </summary>
[Alias("actors.limits.attempt-counter")]
public interface IAttemptCounterGrain : IGrainWithStringKey
{
    /// <summary>Returns a caller's recent failed attempts.</summary>
    /// <param name="caller">Identifies the caller. Empty for the global count.</param>
    [ReadOnly, Alias("count"), Idempotent]
    Task<AttemptTally> CountAsync(string caller);

    /// <summary>Records a failed attempt. A retry may count it twice, which only makes the limit stricter.</summary>
    /// <param name="caller">Identifies the caller. Empty for the global count.</param>
    [Alias("add"), Idempotent]
    Task AddAsync(string caller);
}
