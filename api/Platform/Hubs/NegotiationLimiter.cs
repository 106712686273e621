using System.Threading.RateLimiting;

namespace Actors.Api.Hubs;

/// <summary>
/// Rate-limits SignalR negotiate requests per hub and caller. Each request creates a connection object that stays in
/// memory for about 20 seconds, even if the client never connects. Actors' own pages are not affected, because they
/// skip negotiation.
/// </summary>
internal sealed class NegotiationLimiter : IDisposable
{
    /// <summary>All anonymous callers together get this many times the allowance of one network.</summary>
    private const int AnonymousShares = 4;

    private readonly KeyedLimiter<string> _callers;
    private readonly KeyedLimiter<string> _anonymous;

    /// <param name="replenishmentPeriod">
    /// How often a caller's allowance grows by 50 requests, up to a maximum of 1,000.
    /// </param>
    public NegotiationLimiter(TimeSpan replenishmentPeriod)
    {
        _callers = CreateBuckets(shares: 1, replenishmentPeriod);
        _anonymous = CreateBuckets(AnonymousShares, replenishmentPeriod);
    }

    public bool TryAcquire(HubSubject subject)
    {
        if (!subject.IsAnonymous)
        {
            return TryAcquire(_callers, subject.Key);
        }

        // Check the network first, so that its rejected requests do not use up the allowance of the others.
        return TryAcquire(_callers, $"{subject.Hub} {subject.Network}") && TryAcquire(_anonymous, subject.Hub);
    }

    public void Dispose()
    {
        _callers.Dispose();
        _anonymous.Dispose();
    }

    private static bool TryAcquire(KeyedLimiter<string> buckets, string key)
    {
        using var permit = buckets.AttemptAcquire(key);
        return permit.IsAcquired;
    }

    private static KeyedLimiter<string> CreateBuckets(int shares, TimeSpan replenishmentPeriod)
    {
        var bucket = new TokenBucketRateLimiterOptions
        {
            TokenLimit = shares * 1_000,
            TokensPerPeriod = shares * 50,
            ReplenishmentPeriod = replenishmentPeriod,
            AutoReplenishment = false,
        };
        return new KeyedLimiter<string>(() => new TokenBucketRateLimiter(bucket));
    }
}
