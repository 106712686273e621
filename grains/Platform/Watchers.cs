using Orleans.Utilities;

namespace Actors;

/// <summary>The observers that are subscribed to a grain. A subscription expires unless it is renewed.</summary>
public sealed class Watchers(TimeProvider time, ILogger logger)
{
    /// <summary>How long a subscription lasts without renewal.</summary>
    public static readonly TimeSpan SubscriptionLifetime = TimeSpan.FromMinutes(1);

    private readonly ObserverManager<IPushObserver> _observers = new(SubscriptionLifetime, logger)
    {
        GetDateTime = () => time.GetUtcNow().UtcDateTime,
    };

    /// <summary>A random id that lets subscribers detect that the grain was reactivated.</summary>
    public Guid ActivationId { get; } = Guid.NewGuid();

    public bool HasObservers
    {
        get
        {
            _observers.ClearExpired();
            return _observers.Count > 0;
        }
    }

    public void Add(IPushObserver observer) => _observers.Subscribe(observer, observer);

    public void Remove(IPushObserver observer) => _observers.Unsubscribe(observer);

    public Task NotifyAsync(Push push) => _observers.Notify(observer => observer.OnPushAsync(push));
}
