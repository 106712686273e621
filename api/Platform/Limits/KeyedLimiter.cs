using System.Threading.RateLimiting;

namespace Actors.Api.Limits;

/// <summary>Keeps one rate limiter per key, and refills and removes them while it is being used.</summary>
/// <remarks>
/// Each <see cref="PartitionedRateLimiter"/> does that on its own timer, ten times a second, even in an idle process.
/// </remarks>
/// <param name="create">Creates a key's limiter. A token bucket must have no queue and no automatic refill.</param>
public sealed class KeyedLimiter<TKey>(Func<RateLimiter> create) : IDisposable
    where TKey : notnull
{
    private const int MinCleanUpSize = 1_000;

    private readonly Lock _lock = new();
    private readonly Dictionary<TKey, RateLimiter> _limiters = [];
    private int _cleanUpSize = MinCleanUpSize;

    public RateLimitLease AttemptAcquire(TKey key)
    {
        lock (_lock)
        {
            return GetLimiter(key).AttemptAcquire();
        }
    }

    public ValueTask<RateLimitLease> AcquireAsync(TKey key, CancellationToken cancellationToken)
    {
        // The request takes its permit or joins the queue inside the lock, so its limiter cannot be removed as idle.
        lock (_lock)
        {
            return GetLimiter(key).AcquireAsync(permitCount: 1, cancellationToken);
        }
    }

    public void Dispose()
    {
        lock (_lock)
        {
            foreach (var limiter in _limiters.Values)
            {
                limiter.Dispose();
            }
        }
    }

    private static void Refill(RateLimiter limiter) => (limiter as ReplenishingRateLimiter)?.TryReplenish();

    private RateLimiter GetLimiter(TKey key)
    {
        if (_limiters.TryGetValue(key, out var limiter))
        {
            Refill(limiter);
            return limiter;
        }

        if (_limiters.Count >= _cleanUpSize)
        {
            RemoveIdleLimiters();
            _cleanUpSize = Math.Max(MinCleanUpSize, 2 * _limiters.Count);
        }

        limiter = create();
        _limiters.Add(key, limiter);
        return limiter;
    }

    /// <summary>An idle limiter has all its permits, so a new one would behave in the same way.</summary>
    private void RemoveIdleLimiters()
    {
        foreach (var (key, limiter) in _limiters)
        {
            Refill(limiter);
            if (limiter.IdleDuration is not null)
            {
                _limiters.Remove(key);
                limiter.Dispose();
            }
        }
    }
}
