using System.Threading.RateLimiting;

namespace Actors.Api.Hubs;

/// <summary>
/// Rate-limits SignalR negotiate requests per hub and caller. Each request creates a connection object that stays in
/// memory for about 20 seconds, even if the client never connects. Actors' own pages are not affected, because they
/// skip negotiation.
/// </summary>
internal sealed class NegotiationLimiter : IDisposable
{
    private readonly PartitionedRateLimiter<string> _buckets;

    /// <param name="replenishmentPeriod">
    /// How often a caller's allowance grows by 50 requests, up to a maximum of 1,000.
    /// </param>
    public NegotiationLimiter(TimeSpan replenishmentPeriod)
    {
        var bucket = new TokenBucketRateLimiterOptions
        {
            TokenLimit = 1_000,
            TokensPerPeriod = 50,
            ReplenishmentPeriod = replenishmentPeriod,
        };
        _buckets = PartitionedRateLimiter.Create<string, string>(key =>
            RateLimitPartition.GetTokenBucketLimiter(key, _ => bucket)
        );
    }

    public bool TryAcquire(string hub, HttpContext http)
    {
        using var permit = _buckets.AttemptAcquire($"{hub} {BodyLease.GetCallerKey(http)}");
        return permit.IsAcquired;
    }

    public void Dispose() => _buckets.Dispose();
}
