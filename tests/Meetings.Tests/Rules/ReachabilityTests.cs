namespace Actors.Meetings.Tests.Rules;

public sealed class ReachabilityTests
{
    private static readonly DateTimeOffset s_start = new(2027, 6, 14, 10, 0, 0, TimeSpan.Zero);

    /// <param name="ticks">
    /// A letter for each 30 seconds: all is well (o), the poll fails (f), no API process calls (a), or nothing runs (-).
    /// </param>
    [Theory]
    [InlineData("oooooo", 0, 0)]
    [InlineData("ooaooo", 0, 0)]
    [InlineData("oofooo", 0, 3)]
    [InlineData("oo----oo", 6, 6)]
    [InlineData("ooaaaaoo", 6, 0)]
    [InlineData("ooooof", 0, null)]
    [InlineData("ooaaaa", null, 0)]
    [InlineData("oo----", null, null)]
    public void GetSince_AfterTheseTicks_IsTheEndOfTheLastBreak(string ticks, int? expected, int? answered)
    {
        var reachability = new Reachability(s_start);
        foreach (var (index, tick) in ticks.Index().Where(tick => tick.Item is not '-'))
        {
            if (tick is not 'a')
            {
                reachability.RecordApiProcess(At(index));
            }

            reachability.RecordPoll(At(index), hasSucceeded: tick is not 'f');
        }

        Assert.Equal(expected is { } start ? At(start) : null, reachability.GetSince(At(ticks.Length - 1)));
        Assert.Equal(answered is { } first ? At(first) : null, reachability.GetAnsweredSince(At(ticks.Length - 1)));
    }

    private static DateTimeOffset At(int tick) => s_start.AddSeconds(30 * tick);
}
