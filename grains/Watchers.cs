using Orleans.Utilities;

namespace Actors;

/// <summary>The processes whose pages watch a grain; who does not say so again within a minute is gone.</summary>
internal sealed class Watchers(TimeProvider time, ILogger log)
{
    /// <summary>How long a process is told without saying again that it watches.</summary>
    public static readonly TimeSpan Lifetime = TimeSpan.FromMinutes(1);

    private readonly ObserverManager<IPushObserver> _observers = new(Lifetime, log)
    {
        GetDateTime = () => time.GetUtcNow().UtcDateTime,
    };

    /// <summary>Tells this activation of the grain from others.</summary>
    public Guid Activation { get; } = Guid.NewGuid();

    public bool Any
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
