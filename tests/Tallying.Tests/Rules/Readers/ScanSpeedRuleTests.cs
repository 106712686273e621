namespace Actors.Tallying.Tests.Rules;

public sealed class ScanSpeedRuleTests
{
    private const int Limit = 120;

    private static readonly DateTimeOffset s_start = new(2027, 5, 1, 8, 0, 0, TimeSpan.Zero);

    private readonly ScanSpeedRule _rule = new(Limit);

    public ScanSpeedRuleTests() => _rule.MarkCaughtUp(s_start);

    [Fact]
    public void AddPassage_OnePerSecondForHours_IsAccepted()
    {
        foreach (var now in Spread(s_start, count: 20_000, seconds: 1))
        {
            Assert.False(_rule.AddPassage(now, now));
            _rule.MarkCaughtUp(now);
        }
    }

    [Fact]
    public void AddPassage_MoreThanTheLimitInOneMinuteOfScanTime_IsTooFast()
    {
        var now = s_start.AddHours(5);

        // The scans span the start of a minute.
        Assert.False(Upload(Spread(s_start.AddSeconds(45), Limit, seconds: 0.25), now));
        Assert.True(_rule.AddPassage(s_start.AddSeconds(50), now));
    }

    [Fact]
    public void AddPassage_BacklogInPagesThatArriveOutOfOrder_IsAccepted()
    {
        var pages = Spread(s_start, count: 6_000, seconds: 2).Chunk(500).Reverse();

        Assert.All(pages, page => Assert.False(Upload(page, s_start.AddHours(4))));
    }

    [Fact]
    public void AddPassage_InventedTimesThatDoNotFitIntoRealTime_IsTooFast()
    {
        var times = Spread(s_start.AddDays(-1), count: 800, seconds: 30);

        Assert.True(Upload(times, s_start.AddMinutes(2)));
    }

    [Fact]
    public void AddPassage_InventedTimesInSmallCompleteUploads_IsTooFast()
    {
        var times = Spread(s_start.AddDays(1), count: 200, seconds: 30);

        Assert.False(Upload(times[..100], s_start));
        _rule.MarkCaughtUp(s_start.AddSeconds(1));
        Assert.True(Upload(times[100..], s_start.AddSeconds(2)));
    }

    [Fact]
    public void AddPassage_AfterHoursOnlineWithoutScans_GetsNoCreditForThem()
    {
        var now = s_start.AddHours(8);
        _rule.MarkCaughtUp(now);

        Assert.True(Upload(Spread(s_start, count: 800, seconds: 30), now));
    }

    [Fact]
    public void AddPassage_MinutesAfterAnAttack_IsAccepted()
    {
        Assert.True(Upload(Spread(s_start, count: 100_000, seconds: 0), s_start));

        Assert.False(_rule.AddPassage(s_start.AddMinutes(2), s_start.AddMinutes(2)));
    }

    [Fact]
    public void Reset_AfterAnAttack_AcceptsTheNextPassage()
    {
        Assert.True(Upload(Spread(s_start, count: 800, seconds: 0), s_start));

        _rule.Reset(s_start);

        Assert.False(_rule.AddPassage(s_start, s_start));
    }

    private static DateTimeOffset[] Spread(DateTimeOffset first, int count, double seconds) =>
        [.. Enumerable.Range(0, count).Select(index => first.AddSeconds(index * seconds))];

    private bool Upload(DateTimeOffset[] scanTimes, DateTimeOffset now)
    {
        var isTooFast = false;
        foreach (var scanTime in scanTimes)
        {
            isTooFast |= _rule.AddPassage(scanTime, now);
        }

        return isTooFast;
    }
}
