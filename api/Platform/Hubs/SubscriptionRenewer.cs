using System.Threading.Channels;
using Actors.Silo.Hosting;

namespace Actors.Api.Hubs;

/// <summary>
/// Renews this process's subscriptions to grains, because a grain forgets its subscribers when it is deactivated.
/// Renewal runs every five seconds, and immediately when a silo joins or leaves.
/// </summary>
public sealed class SubscriptionRenewer(SiloLossMonitor losses, TimeProvider time)
{
    private static readonly TimeSpan s_interval = TimeSpan.FromSeconds(5);

    /// <summary>Runs the renewal loop until it is canceled.</summary>
    /// <param name="getSubscriptions">Returns the current subscriptions.</param>
    /// <param name="renew">
    /// Renews one subscription. It must not throw. A failed renewal is retried in the next round.
    /// </param>
    public async Task RunAsync<T>(
        Func<IEnumerable<T>> getSubscriptions,
        Func<T, Task> renew,
        CancellationToken cancellationToken
    )
    {
        // With a capacity of one, any number of triggers during a renewal round cause only one more round.
        var triggers = Channel.CreateBounded<bool>(
            new BoundedChannelOptions(1) { FullMode = BoundedChannelFullMode.DropWrite }
        );
        losses.OnSilosChanged(() => triggers.Writer.TryWrite(true));
        await using var timer = time.CreateTimer(
            _ => triggers.Writer.TryWrite(true),
            state: null,
            s_interval,
            s_interval
        );
        await foreach (var _ in triggers.Reader.ReadAllAsync(cancellationToken))
        {
            await Parallel.ForEachAsync(
                getSubscriptions(),
                new ParallelOptions { MaxDegreeOfParallelism = 32, CancellationToken = cancellationToken },
                async (subscription, _) => await renew(subscription)
            );
        }
    }
}
