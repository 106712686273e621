using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.TestHost;
using Orleans.TestingHost;

namespace Actors.Api.Tests.Support;

/// <summary>The API with a wall clock that the test moves forward. Timers keep running in real time.</summary>
public class ClockedApi : ApiFactory
{
    private readonly OffsetClock _clock = new();

    public DateTimeOffset Now => _clock.GetUtcNow();

    public void Advance(TimeSpan time) => _clock.Offset += time;

    public void ResetClock() => _clock.Offset = TimeSpan.Zero;

    /// <summary>Advances to the start of the next period, so that a short test stays within one period.</summary>
    public void AdvanceToNext(TimeSpan period) => Advance(period - TimeSpan.FromTicks(Now.Ticks % period.Ticks));

    protected override void ConfigureWebHost(IWebHostBuilder builder)
    {
        base.ConfigureWebHost(builder);
        builder.ConfigureTestServices(services =>
        {
            services.AddSingleton<TimeProvider>(_clock);
            // Keep Orleans' background work on real time. With a clock that is hours ahead, Orleans would declare its
            // own silo dead and end the process.
            services.UseTimeProviderForBackgroundAreas(TimeProvider.System);
        });
    }

    private sealed class OffsetClock : TimeProvider
    {
        public TimeSpan Offset { get; set; }

        public override DateTimeOffset GetUtcNow() => base.GetUtcNow() + Offset;
    }
}
