using System.Threading.RateLimiting;

namespace Actors.Api.Hubs;

/// <summary>
/// Limits SignalR's negotiate requests for each hub and caller. Each one creates a connection that stays in memory for
/// about 20 seconds without holding a socket. Our own pages connect by WebSocket without negotiating.
/// </summary>
internal sealed class NegotiationLimiter : IDisposable
{
    private readonly PartitionedRateLimiter<string> _buckets;

    /// <param name="replenishmentPeriod">How often a caller regains 50 of its 1,000 requests.</param>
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
