namespace Actors.Api.Tallying.Doors;

/// <summary>Shares snapshots between the readers of an API process, and limits the time spent building them.</summary>
/// <remarks>
/// A snapshot of any age is correct, because the phone follows the changes from its cursors. A new one is built only to
/// shorten that catch-up, or because an attendee has been erased. Builds run one at a time and only on request, and
/// continue if the request that started them ends.
/// </remarks>
internal sealed partial class SnapshotCache(ISnapshotSource source, TimeProvider time, ILogger<SnapshotCache> logger)
    : IDisposable
{
    /// <summary>The size of the cache. The newest snapshot is kept even if it is larger.</summary>
    public const int MaxBytes = 96 << 20;

    /// <summary>
    /// A snapshot is reused for at least this many times its build time. A reader that changes its campaign in order
    /// to cause builds can therefore use only a tenth of a core.
    /// </summary>
    private const int ReuseFactor = 9;

    private static readonly TimeSpan s_minReuse = TimeSpan.FromSeconds(3);
    private static readonly TimeSpan s_maxReuse = TimeSpan.FromMinutes(10);
    private static readonly TimeSpan s_expiryInterval = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan s_maxWait = TimeSpan.FromSeconds(20);
    private static readonly TimeSpan s_maxRest = TimeSpan.FromSeconds(10);

    private readonly Lock _lock = new();
    private readonly Dictionary<SnapshotKey, CachedSnapshot> _snapshots = [];
    private readonly Dictionary<SnapshotKey, Task<Snapshot>> _loads = [];
    private readonly SemaphoreSlim _buildLock = new(1);
    private readonly CancellationTokenSource _shutdown = new();
    private ITimer? _expiryTimer;
    private long _lastBuildEndedAt;
    private TimeSpan _lastBuildDuration;

    /// <exception cref="ProblemException">The snapshot is not ready after 20 seconds. Its build continues.</exception>
    public async Task<Snapshot> GetAsync(SnapshotKey key, CancellationToken cancellationToken)
    {
        try
        {
            return await GetOrStartLoadAsync(key).WaitAsync(s_maxWait, time, cancellationToken);
        }
        catch (TimeoutException)
        {
            throw new ProblemException(TallyProblems.SnapshotNotReady);
        }
    }

    /// <summary>Starts building a snapshot that will be requested soon, unless a recent one exists.</summary>
    public void Prepare(SnapshotKey key) => GetOrStartLoadAsync(key).Ignore();

    public void Dispose()
    {
        _expiryTimer?.Dispose();
        _shutdown.Cancel();
        _shutdown.Dispose();
        _buildLock.Dispose();
    }

    private Task<Snapshot> GetOrStartLoadAsync(SnapshotKey key)
    {
        lock (_lock)
        {
            if (!_loads.TryGetValue(key, out var load))
            {
                var cached = _snapshots.GetValueOrDefault(key);
                var shutdown = _shutdown.Token;
                load = Task.Run(() => LoadAsync(key, cached, shutdown), CancellationToken.None);
                load.Ignore();
                _loads.Add(key, load);
            }

            return load;
        }
    }

    private async Task<Snapshot> LoadAsync(SnapshotKey key, CachedSnapshot? cached, CancellationToken shutdown)
    {
        try
        {
            if (cached is not null && await source.HasErasedDataAsync(key, cached.Snapshot, shutdown))
            {
                await DiscardAndRestAsync(key, cached, shutdown);
            }
            else if (cached is not null && await CanReuseAsync(key, cached, shutdown))
            {
                return cached.Snapshot;
            }

            var built = await BuildInTurnAsync(key, shutdown);
            Store(key, built);
            return built.Snapshot;
        }
        catch (Exception exception) when (!shutdown.IsCancellationRequested)
        {
            // Log it here, because no request may be waiting any more.
            LogFailed(exception, key.Campaign);
            throw;
        }
        finally
        {
            lock (_lock)
            {
                _loads.Remove(key);
            }
        }
    }

    /// <summary>
    /// Waits out the time for which the snapshot would have been reused, so that a series of erasures does not cause
    /// continuous builds.
    /// </summary>
    private async Task DiscardAndRestAsync(SnapshotKey key, CachedSnapshot cached, CancellationToken shutdown)
    {
        lock (_lock)
        {
            _snapshots.Remove(key);
        }

        var rest = (ReuseFactor * cached.BuildDuration) - time.GetElapsedTime(cached.BuiltAt);
        if (rest > TimeSpan.Zero)
        {
            await Task.Delay(rest < s_maxRest ? rest : s_maxRest, time, shutdown);
        }
    }

    private async Task<bool> CanReuseAsync(SnapshotKey key, CachedSnapshot cached, CancellationToken shutdown)
    {
        var age = time.GetElapsedTime(cached.BuiltAt);
        if (age >= s_maxReuse)
        {
            return false;
        }

        var isNew = age < s_minReuse || age < ReuseFactor * cached.BuildDuration;
        return isNew || await source.IsRecentAsync(key, cached.Snapshot, shutdown);
    }

    /// <summary>Builds a snapshot after resting for as long as the previous build took, even if it failed.</summary>
    private async Task<CachedSnapshot> BuildInTurnAsync(SnapshotKey key, CancellationToken shutdown)
    {
        await _buildLock.WaitAsync(shutdown);
        try
        {
            var rest = _lastBuildDuration < s_maxRest ? _lastBuildDuration : s_maxRest;
            var remainingRest = rest - time.GetElapsedTime(_lastBuildEndedAt);
            if (remainingRest > TimeSpan.Zero)
            {
                await Task.Delay(remainingRest, time, shutdown);
            }

            var snapshot = await BuildAndMeasureAsync(key, shutdown);
            return new CachedSnapshot(snapshot, _lastBuildEndedAt, _lastBuildDuration);
        }
        finally
        {
            _buildLock.Release();
        }
    }

    private async Task<Snapshot> BuildAndMeasureAsync(SnapshotKey key, CancellationToken shutdown)
    {
        var startedAt = time.GetTimestamp();
        try
        {
            return await source.BuildAsync(key, shutdown);
        }
        finally
        {
            _lastBuildEndedAt = time.GetTimestamp();
            _lastBuildDuration = time.GetElapsedTime(startedAt, _lastBuildEndedAt);
        }
    }

    /// <summary>Adds a snapshot. Evicts the oldest ones that no longer fit.</summary>
    private void Store(SnapshotKey key, CachedSnapshot built)
    {
        lock (_lock)
        {
            _snapshots.Remove(key);
            long bytes = built.Snapshot.Gzip.Length;
            foreach (var (otherKey, other) in _snapshots.OrderByDescending(pair => pair.Value.BuiltAt).ToList())
            {
                bytes += other.Snapshot.Gzip.Length;
                if (bytes > MaxBytes)
                {
                    _snapshots.Remove(otherKey);
                }
            }

            _snapshots.Add(key, built);
            _expiryTimer ??= time.CreateTimer(_ => RemoveExpired(), null, s_expiryInterval, s_expiryInterval);
        }
    }

    /// <summary>Keeps names from staying in memory after the last download.</summary>
    private void RemoveExpired()
    {
        lock (_lock)
        {
            foreach (var (key, cached) in _snapshots.ToList())
            {
                if (time.GetElapsedTime(cached.BuiltAt) >= s_maxReuse)
                {
                    _snapshots.Remove(key);
                }
            }
        }
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "Failed to prepare a snapshot of campaign {Campaign}.")]
    private partial void LogFailed(Exception exception, string campaign);

    /// <param name="BuiltAt">The timestamp at the end of the build.</param>
    private sealed record CachedSnapshot(Snapshot Snapshot, long BuiltAt, TimeSpan BuildDuration);
}
