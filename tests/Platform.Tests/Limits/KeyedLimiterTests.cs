using System.Threading.RateLimiting;
using Actors.Api.Limits;

namespace Actors.Platform.Tests.Limits;

public sealed class KeyedLimiterTests
{
    [Fact]
    public void AttemptAcquire_AfterManyOtherKeys_ForgetsOnlyIdleLimiters()
    {
        var created = new List<RateLimiter>();
        using var limiter = new KeyedLimiter<int>(() =>
        {
            created.Add(new ConcurrencyLimiter(new() { PermitLimit = 1 }));
            return created[^1];
        });
        using var held = limiter.AttemptAcquire(0);

        for (var key = 1; key <= 2_000; key++)
        {
            limiter.AttemptAcquire(key).Dispose();
        }

        using var refused = limiter.AttemptAcquire(0);
        Assert.False(refused.IsAcquired);
        Assert.Throws<ObjectDisposedException>(() => created[1].AttemptAcquire());
    }

    [Fact]
    public async Task AttemptAcquire_EmptyTokenBucket_RefillsIt()
    {
        var bucket = new TokenBucketRateLimiterOptions
        {
            TokenLimit = 1,
            TokensPerPeriod = 1,
            ReplenishmentPeriod = TimeSpan.FromMilliseconds(1),
            AutoReplenishment = false,
        };
        using var limiter = new KeyedLimiter<int>(() => new TokenBucketRateLimiter(bucket));
        Assert.True(limiter.AttemptAcquire(0).IsAcquired);

        await Poll.UntilAsync(() => limiter.AttemptAcquire(0).IsAcquired, TestContext.Current.CancellationToken);
    }
}
