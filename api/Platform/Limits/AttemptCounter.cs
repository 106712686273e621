namespace Actors.Api.Limits;

/// <summary>
/// Counts recent wrong guesses for rate limiting. It keeps one count in this process, and one in grains that all API
/// processes share.
/// </summary>
/// <remarks>
/// If the grains do not respond, the count in this process still applies, so an outage does not disable the rate limit.
/// </remarks>
/// <param name="cluster">The grain factory, or null in single-node mode.</param>
public sealed class AttemptCounter(TimeProvider time, IGrainFactory? cluster = null)
{
    private const int MaxRequesters = 100_000;
    private static readonly TimeSpan s_grainTimeout = TimeSpan.FromSeconds(2);

    private readonly Lock _lock = new();
    private readonly AttemptTable _local = new(time, MaxRequesters);

    /// <summary>Returns the higher of the local and the cluster-wide count.</summary>
    /// <param name="requesterKey">The requester's key, or null for the total of all requesters.</param>
    public async ValueTask<AttemptTally> GetCountAsync(
        string kind,
        string? requesterKey,
        CancellationToken cancellationToken
    )
    {
        AttemptTally local;
        lock (_lock)
        {
            local = _local.GetCount($"{kind} {requesterKey}");
        }

        var shared = await TryCallAsync(
            kind,
            requesterKey,
            grain => grain.CountAsync(requesterKey ?? ""),
            cancellationToken
        );
        return shared?.EstimatedCount >= local.EstimatedCount ? shared : local;
    }

    /// <summary>Adds a failed attempt to the local and the cluster-wide count.</summary>
    /// <param name="requesterKey">The requester's key, or null for the total of all requesters.</param>
    public async ValueTask AddAsync(string kind, string? requesterKey, CancellationToken cancellationToken)
    {
        lock (_lock)
        {
            _local.Add($"{kind} {requesterKey}", isPinned: requesterKey is null);
        }

        await TryCallAsync(
            kind,
            requesterKey,
            async grain =>
            {
                await grain.AddAsync(requesterKey ?? "");
                return true;
            },
            cancellationToken
        );
    }

    private async ValueTask<T?> TryCallAsync<T>(
        string kind,
        string? requesterKey,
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
            var grain = cluster.GetAttemptCounterGrain(kind, requesterKey);
            return await call(grain).WaitAsync(s_grainTimeout, time, cancellationToken);
        }
        catch (Exception exception) when (Outages.IsOutage(exception))
        {
            return default;
        }
    }
}
