using Actors.Api.Limits;

namespace Actors.ApiKit;

/// <summary>
/// Freezes the clock of <see cref="GuessLimiter"/>, so that the failed attempts it counts cannot expire during a test.
/// </summary>
internal sealed class FrozenLimiterClock
{
    private readonly FakeTimeProvider _clock = new();

    /// <summary>
    /// Makes the limiter use the frozen clock. It also turns off the delay that the limiter adds after wrong guesses,
    /// which <c>GuessLimiterTests</c> covers.
    /// </summary>
    public void RegisterServices(IServiceCollection services)
    {
        services.AddSingleton(new AttemptCounter(_clock));
        services.AddSingleton(provider =>
            ActivatorUtilities.CreateInstance<GuessLimiter>(provider, new NoDelayClock())
        );
    }

    /// <summary>Expires all failed attempts so far.</summary>
    public void ExpireFailedAttempts() => _clock.Advance(2 * AttemptTable.WindowLength);

    private sealed class NoDelayClock : TimeProvider
    {
        public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period) =>
            base.CreateTimer(callback, state, TimeSpan.Zero, period);
    }
}
