namespace Actors.Api.Limits;

/// <summary>Counts failed attempts in a sliding window, both in this process and in cluster-wide grains.</summary>
/// <remarks>
/// If the grains do not respond, the count in this process still applies, so an outage does not disable the rate limit.
/// </remarks>
/// <param name="cluster">The grain factory, or null in single-node mode.</param>
internal sealed class AttemptCounter(TimeProvider time, IGrainFactory? cluster = null)
{
    private const int MaxGuessers = 100_000;
    private static readonly TimeSpan s_grainTimeout = TimeSpan.FromSeconds(2);

    private readonly Lock _lock = new();
    private readonly AttemptTable _local = new(time, MaxGuessers);

    /// <summary>Returns the higher of the local and the cluster-wide count.</summary>
    /// <param name="guesser">The requester's key, or null for the total of all requesters.</param>
    public async ValueTask<AttemptTally> CountAsync(string kind, string? guesser, CancellationToken cancellationToken)
    {
        AttemptTally local;
        lock (_lock)
        {
            local = _local.Count($"{kind} {guesser}");
        }

        var shared = await TryCallAsync(kind, guesser, grain => grain.CountAsync(guesser ?? ""), cancellationToken);
        return shared?.Value >= local.Value ? shared : local;
    }

    /// <summary>Adds a failed attempt to the local and the cluster-wide count.</summary>
    /// <param name="guesser">The requester's key, or null for the total of all requesters.</param>
    public async ValueTask AddAsync(string kind, string? guesser, CancellationToken cancellationToken)
    {
        lock (_lock)
        {
            _local.Add($"{kind} {guesser}", isPinned: guesser is null);
        }

        await TryCallAsync(
            kind,
            guesser,
            async grain =>
            {
                await grain.AddAsync(guesser ?? "");
                return true;
            },
            cancellationToken
        );
    }

    private async ValueTask<T?> TryCallAsync<T>(
        string kind,
        string? guesser,
        Func<IAttemptCounterGrain, Task<T>> call,
        CancellationToken cancellationToken
    )
    {
        if (cluster is null)
        {
            return default;
        }

        try
        {
            var grain = cluster.GetAttemptCounterGrain(kind, guesser);
            return await call(grain).WaitAsync(s_grainTimeout, time, cancellationToken);
        }
        catch (Exception exception) when (Outages.IsOutage(exception))
        {
            return default;
        }
    }
}
