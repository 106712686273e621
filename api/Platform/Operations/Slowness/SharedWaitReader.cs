using Orleans.Runtime.Placement;

namespace Actors.Api.Operations;

/// <summary>Gathers the shared <see cref="DatabaseWaits"/> of this process and of all silos.</summary>
/// <remarks>It does not use the database, which may still be blocked.</remarks>
internal sealed class SharedWaitReader(
    DatabaseWaits localWaits,
    ConnectionStringsOptions connections,
    IGrainFactory grains,
    TimeProvider time
)
{
    private static readonly TimeSpan s_timeout = TimeSpan.FromSeconds(3);

    /// <param name="after">The time on the monotonic clock before which waits are of no interest.</param>
    public async Task<SharedWaits> ReadAsync(TimeSpan after, CancellationToken cancellationToken)
    {
        var periods = localWaits.ListShared(after);
        if (connections.Actors is null)
        {
            return new SharedWaits(periods, IsIncomplete: false);
        }

        try
        {
            var probe = grains.GetProbeGrain(Guid.NewGuid());
            var silos = await probe.ListSilosAsync().WaitAsync(s_timeout, time, cancellationToken);
            var answers = await Task.WhenAll(silos.Select(silo => TryReadSiloAsync(silo, after, cancellationToken)));
            periods.AddRange(answers.SelectMany(answer => answer ?? []));
            return new SharedWaits(periods, IsIncomplete: Array.Exists(answers, answer => answer is null));
        }
        catch (Exception exception) when (Outages.IsOutage(exception))
        {
            return new SharedWaits(periods, IsIncomplete: true);
        }
    }

    private async Task<WaitPeriod[]?> TryReadSiloAsync(
        SiloAddress silo,
        TimeSpan after,
        CancellationToken cancellationToken
    )
    {
        try
        {
            // Orleans follows a placement hint only when it activates a grain, so a random key makes it activate one
            // on this silo.
            RequestContext.Set(IPlacementDirector.PlacementHintKey, silo);
            var waits = await grains
                .GetProbeGrain(Guid.NewGuid())
                .ListDatabaseWaitsAsync(WaitPeriod.Now(TimeProvider.System) - after + s_timeout)
                .WaitAsync(s_timeout, time, cancellationToken);
            var now = WaitPeriod.Now(TimeProvider.System);
            return [.. waits.Select(wait => new WaitPeriod(now - wait.StartAge, now - wait.EndAge))];
        }
        catch (Exception exception) when (Outages.IsOutage(exception))
        {
            return null;
        }
    }
}

/// <summary>The periods in which grains or batches waited for the database.</summary>
/// <param name="IsIncomplete">Whether a silo did not answer.</param>
internal sealed record SharedWaits(IReadOnlyList<WaitPeriod> Periods, bool IsIncomplete);
