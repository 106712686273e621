using System.Threading.Channels;

namespace Actors.Tallying.Tests.Grains;

/// <summary>Simulates a connected reader page and records the pushes that it receives.</summary>
internal sealed class ConnectedReaderPage(TallyWorld world) : IPushObserver
{
    private static readonly TimeSpan s_clockStep = TimeSpan.FromMilliseconds(50);
    private static readonly TimeSpan s_timeout = TimeSpan.FromMinutes(1);

    private readonly Channel<Push> _pushes = Channel.CreateUnbounded<Push>();

    public static async Task<(ConnectedReaderPage Page, PageSubscription Subscription)> OpenAsync(
        TallyWorld world,
        Guid reader
    )
    {
        var page = new ConnectedReaderPage(world);
        var subscription = new PageSubscription(world.Cluster.Grains.CreateObjectReference<IPushObserver>(page), Id: 1);
        await world.GetReaderGrain(reader).WatchAsync(subscription, knownActivationId: Guid.Empty);
        return (page, subscription);
    }

    public Task OnPushAsync(Push push, ImmutableArray<long> subscriptionIds) =>
        _pushes.Writer.WriteAsync(push).AsTask();

    /// <summary>
    /// Returns whether a push of the given type has arrived. Discards all pushes up to and including that one.
    /// </summary>
    public bool HasReceived<T>()
    {
        while (_pushes.Reader.TryRead(out var push))
        {
            if (push is T)
            {
                return true;
            }
        }

        return false;
    }

    /// <summary>
    /// Waits for the next push of the given type and discards the others. Advances the clock meanwhile, because some
    /// pushes are sent on a timer.
    /// </summary>
    public async Task<T> WaitForPushAsync<T>()
        where T : Push
    {
        for (var started = TimeProvider.System.GetTimestamp(); ; world.Advance(s_clockStep))
        {
            while (_pushes.Reader.TryRead(out var push))
            {
                if (push is T next)
                {
                    return next;
                }
            }

            if (TimeProvider.System.GetElapsedTime(started) > s_timeout)
            {
                throw new TimeoutException($"Timed out waiting for a {typeof(T).Name}.");
            }

            await Task.Delay(TimeSpan.FromMilliseconds(1), TimeProvider.System, TestContext.Current.CancellationToken);
        }
    }
}
