namespace Actors.Tallying.Tests.Rules;

public sealed class PretixRateLimiterTests
{
    [Fact]
    public void Reserve_BusyDevice_StaysBelowTheLimitWithShortWaits()
    {
        var time = new FakeTimeProvider();
        var limiter = new PretixRateLimiter(time);

        for (var request = 0; request < 360; request++)
        {
            var wait = limiter.Reserve("busy");
            Assert.InRange(wait.TotalMilliseconds, 0, 200);
            time.Advance(wait);
        }

        Assert.Equal(TimeSpan.FromSeconds(62), time.GetUtcNow() - time.Start);
        Assert.Equal(TimeSpan.Zero, limiter.Reserve("other"));
    }
}
