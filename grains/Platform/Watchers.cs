using Orleans.Utilities;

namespace Actors;

/// <summary>The subscriptions to a grain. A subscription expires unless it is renewed.</summary>
public sealed class Watchers(TimeProvider time, ILogger logger)
{
    /// <summary>How long a subscription lasts without renewal.</summary>
    public static readonly TimeSpan SubscriptionLifetime = TimeSpan.FromMinutes(1);

    private readonly ObserverManager<PageSubscription, PageSubscription> _subscriptions = new(
        SubscriptionLifetime,
        logger
    )
    {
        GetDateTime = () => time.GetUtcNow().UtcDateTime,
    };

    /// <summary>A random id that lets subscribers detect that the grain was reactivated.</summary>
    public Guid ActivationId { get; } = Guid.NewGuid();

    public bool HasObservers
    {
        get
        {
            _subscriptions.ClearExpired();
            return _subscriptions.Count > 0;
        }
    }

    public void Add(PageSubscription subscription)
    {
        var allPages = subscription with { NewPageId = null };
        _subscriptions.Subscribe(allPages, allPages);
    }

    public void Remove(PageSubscription subscription) => _subscriptions.Unsubscribe(subscription);

    /// <summary>Sends one message to each API process, however many subscriptions it has.</summary>
    public async Task NotifyAsync(Push push)
    {
        _subscriptions.ClearExpired();
        foreach (var ids in _subscriptions.ToLookup(item => item.Observer, item => item.Id))
        {
            await ids.Key.OnPushAsync(push, [.. ids]);
        }
    }
}
