using System.Threading.Channels;
using Actors.Silo.Hosting;

namespace Actors.Api.Hubs;

/// <summary>
/// Renews what grains hold weakly, in their memory: every few seconds, because any of them may have been put away, and at
/// once when silos come or go, which moves grains.
/// </summary>
internal sealed class Renewals(SiloLosses losses, TimeProvider time)
{
    private static readonly TimeSpan s_interval = TimeSpan.FromSeconds(5);

    /// <param name="all">What is to be renewed now.</param>
    /// <param name="renew">Renews one; what fails is its own affair, and is tried again in the next round.</param>
    /// <param name="cancellationToken">Ends it.</param>
    public async Task RunAsync<T>(Func<IEnumerable<T>> all, Func<T, Task> renew, CancellationToken cancellationToken)
    {
        // many reasons at a time are one
        var reasons = Channel.CreateBounded<bool>(
            new BoundedChannelOptions(1) { FullMode = BoundedChannelFullMode.DropWrite }
        );
        losses.OnChanged(() => reasons.Writer.TryWrite(true));
        await using var timer = time.CreateTimer(
            _ => reasons.Writer.TryWrite(true),
            state: null,
            s_interval,
            s_interval
        );
        await foreach (var _ in reasons.Reader.ReadAllAsync(cancellationToken))
        {
            await Parallel.ForEachAsync(
                all(),
                new ParallelOptions { MaxDegreeOfParallelism = 32, CancellationToken = cancellationToken },
                async (one, _) => await renew(one)
            );
        }
    }
}
