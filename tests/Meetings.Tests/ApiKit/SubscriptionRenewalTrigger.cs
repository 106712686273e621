using System.Collections.Concurrent;
using Actors.Api.Hubs;

namespace Actors.ApiKit;

/// <summary>Lets a test renew the subscriptions of open pages now. The regular renewals still happen.</summary>
public sealed class SubscriptionRenewalTrigger
{
    private readonly RecordingClock _clock = new();

    public void RegisterServices(IServiceCollection services) =>
        services.AddSingleton(provider => ActivatorUtilities.CreateInstance<SubscriptionRenewer>(provider, _clock));

    public void RenewNow()
    {
        foreach (var tick in _clock.Ticks)
        {
            tick();
        }
    }

    private sealed class RecordingClock : TimeProvider
    {
        public ConcurrentQueue<Action> Ticks { get; } = new();

        public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
        {
            Ticks.Enqueue(() => callback(state));
            return base.CreateTimer(callback, state, dueTime, period);
        }
    }
}
