using Actors.Api.Limits;

namespace Actors.Api.Tests.Limits;

/// <summary>Stops the time of an API's guess limiter, so that wrong guesses cannot fade during a test.</summary>
internal sealed class GuessClock
{
    private readonly FakeTimeProvider _clock = new();

    /// <summary>Replaces the limiter's clocks. Its delays end at once; <see cref="GuessLimiterTests"/> covers them.</summary>
    public void Install(IServiceCollection services)
    {
        services.AddSingleton(new AttemptCounter(_clock));
        services.AddSingleton(provider =>
            ActivatorUtilities.CreateInstance<GuessLimiter>(provider, new NoDelayClock())
        );
    }

    /// <summary>Lets all wrong guesses so far expire.</summary>
    public void ForgetGuesses() => _clock.Advance(2 * AttemptTable.Window);

    private sealed class NoDelayClock : TimeProvider
    {
        public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period) =>
            base.CreateTimer(callback, state, TimeSpan.Zero, period);
    }
}
