namespace Actors.ApiKit;

/// <summary>An API fixture whose current time a test can move forward. Timers still run in real time.</summary>
public class AdjustableClockApi : ApiFactory
{
    private readonly OffsetClock _clock = new();

    public DateTimeOffset Now => _clock.GetUtcNow();

    public void AdvanceClock(TimeSpan time) => _clock.Offset += time;

    public void ResetClock() => _clock.Offset = TimeSpan.Zero;

    /// <summary>
    /// Advances the clock to the next multiple of <paramref name="period"/>. For example, a period of one day advances
    /// it to midnight UTC. The test then has a whole period before the next boundary.
    /// </summary>
    public void AdvanceClockToNextMultipleOf(TimeSpan period) =>
        AdvanceClock(period - TimeSpan.FromTicks(Now.Ticks % period.Ticks));

    protected override void AddTestServices(IServiceCollection services)
    {
        base.AddTestServices(services);
        _clock.AddTo(services);
    }
}
