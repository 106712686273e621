using System.Threading.RateLimiting;

namespace Actors.Api.Tallying.Doors;

/// <summary>
/// Limits the snapshot downloads of each reader in this API process. The limits are generous, because dozens of phones
/// may share one reader's link.
/// </summary>
internal sealed class SnapshotDownloadLimiter : IDisposable
{
    public const int MaxRunning = 100;

    /// <summary>The number of downloads in a burst. After that, a reader gets one per second on average.</summary>
    public const int MaxBurst = 300;

    private const int RefillSeconds = 30;

    private readonly KeyedLimiter<Guid> _running = new(() =>
        new ConcurrencyLimiter(new() { PermitLimit = MaxRunning })
    );

    private readonly KeyedLimiter<Guid> _started = new(() =>
        new TokenBucketRateLimiter(
            new()
            {
                TokenLimit = MaxBurst,
                TokensPerPeriod = RefillSeconds,
                ReplenishmentPeriod = TimeSpan.FromSeconds(RefillSeconds),
                AutoReplenishment = false,
            }
        )
    );

    /// <summary>Returns a lease for one download. Dispose it when the download ends.</summary>
    /// <exception cref="ProblemException">The reader is over a limit.</exception>
    public IDisposable Acquire(Guid reader)
    {
        var running = _running.AttemptAcquire(reader);
        if (running.IsAcquired && TryStart(reader))
        {
            return running;
        }

        running.Dispose();
        throw new ProblemException(TallyProblems.TooManySnapshotDownloads);
    }

    public void Dispose()
    {
        _running.Dispose();
        _started.Dispose();
    }

    private bool TryStart(Guid reader)
    {
        using var started = _started.AttemptAcquire(reader);
        return started.IsAcquired;
    }
}
