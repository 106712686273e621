using Orleans.TestingHost;

namespace Actors.ApiKit;

/// <summary>A clock whose current time a test can move forward. Timers still run in real time.</summary>
internal sealed class OffsetClock : TimeProvider
{
    public TimeSpan Offset { get; set; }

    public override DateTimeOffset GetUtcNow() => base.GetUtcNow() + Offset;

    /// <summary>Makes this the clock of an API.</summary>
    public void AddTo(IServiceCollection services)
    {
        services.AddSingleton<TimeProvider>(this);
        // Keep Orleans' background work on real time. With a clock that is hours ahead, Orleans would declare its own
        // silo dead and end the process.
        services.UseTimeProviderForBackgroundAreas(TimeProvider.System);
    }
}
