using Actors.Jobs;

namespace Actors.Platform.Tests.Operations;

public sealed class SignalTests
{
    private const string Name = "work";

    private readonly FakeTimeProvider _time = new();
    private readonly SignalBus _signals = new();

    [Theory]
    [InlineData(-10, 5)]
    [InlineData(20, 20)]
    [InlineData(3_600, 60)]
    public async Task JobTimer_WithoutASignal_SleepsBetweenItsIntervalAndTheSafetyInterval(int due, int expected)
    {
        using var timer = await StartRunAsync();

        timer.Sleep(_time.GetUtcNow().AddSeconds(due));

        Assert.Equal(expected, CountSecondsUntil(() => timer.HasTick));
    }

    [Theory]
    [InlineData(2, 3)]
    [InlineData(30, 1)]
    public async Task JobTimer_SignalledWhileAsleep_TicksOnceItsIntervalHasPassed(int asleep, int expected)
    {
        using var timer = await StartRunAsync();
        timer.Sleep(DateTimeOffset.MaxValue);
        _time.Advance(TimeSpan.FromSeconds(asleep));

        _signals.Publish(Name);

        Assert.Equal(expected, CountSecondsUntil(() => timer.HasTick));
    }

    [Fact]
    public async Task JobTimer_SignalledDuringTheRun_DoesNotSleep()
    {
        using var timer = await StartRunAsync();

        _signals.Publish(Name);
        timer.Sleep(DateTimeOffset.MaxValue);

        Assert.Equal(5, CountSecondsUntil(() => timer.HasTick));
    }

    [Fact]
    public void PollGate_Asleep_OpensAtTheDueTimeTheSafetyIntervalOrASignal()
    {
        var gate = new PollGate(_time, _signals[Name]);
        Assert.True(gate.ShouldPoll());
        _time.Advance(TimeSpan.FromSeconds(10));

        gate.Sleep(_time.GetUtcNow().AddSeconds(20));
        Assert.Equal(20, CountSecondsUntil(gate.ShouldPoll));

        gate.Sleep();
        Assert.Equal(60, CountSecondsUntil(gate.ShouldPoll));

        _signals.Publish(Name);
        gate.Sleep();
        Assert.True(gate.ShouldPoll());
    }

    private async Task<JobTimer> StartRunAsync()
    {
        var timer = new JobTimer(TimeSpan.Zero, TimeSpan.FromSeconds(5), [_signals[Name]], _time);
        await timer.WaitForTickAsync(TestContext.Current.CancellationToken);
        return timer;
    }

    private int CountSecondsUntil(Func<bool> condition)
    {
        var seconds = 0;
        while (!condition() && seconds < 100)
        {
            _time.Advance(TimeSpan.FromSeconds(1));
            seconds++;
        }

        return seconds;
    }
}
