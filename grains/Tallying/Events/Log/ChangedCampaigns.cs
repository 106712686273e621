namespace Actors.Tallying.Events;

/// <summary>The campaigns that this process has written to since <see cref="AttendanceIndexer"/> took them.</summary>
public sealed class ChangedCampaigns(TimeProvider time)
{
    /// <summary>A full batch. A scan writes less than a changed certificate, and needs no history.</summary>
    internal const int ScanBatchSize = 100;

    /// <summary>How long scans wait for a full batch. A batch needs the same statements whatever its size.</summary>
    internal static readonly TimeSpan MaxScanDelay = TimeSpan.FromSeconds(10);

    private readonly Lock _lock = new();
    private readonly HashSet<string> _due = new(StringComparer.Ordinal);
    private readonly Dictionary<string, (long Since, int Count)> _waitingScans = new(StringComparer.Ordinal);
    private long _scanCount;

    /// <summary>The number of scans that this process has stored since it started.</summary>
    internal long ScanCount => Interlocked.Read(ref _scanCount);

    internal bool IsEmpty
    {
        get
        {
            lock (_lock)
            {
                return _due.Count == 0 && _waitingScans.Count == 0;
            }
        }
    }

    /// <summary>Makes campaigns due at once.</summary>
    internal void Add(params IEnumerable<string> campaigns)
    {
        lock (_lock)
        {
            _due.UnionWith(campaigns);
        }
    }

    /// <summary>Records committed scans. Their campaign is due once they fill a batch or have waited enough.</summary>
    internal void AddScans(string campaign, int count)
    {
        Interlocked.Add(ref _scanCount, count);
        lock (_lock)
        {
            _waitingScans[campaign] = _waitingScans.TryGetValue(campaign, out var waiting)
                ? (waiting.Since, waiting.Count + count)
                : (time.GetTimestamp(), count);
        }
    }

    /// <summary>Removes and returns the campaigns that are due.</summary>
    internal List<string> TakeDue()
    {
        lock (_lock)
        {
            foreach (var (campaign, (since, count)) in _waitingScans)
            {
                if (count >= ScanBatchSize || time.GetElapsedTime(since) >= MaxScanDelay)
                {
                    _due.Add(campaign);
                }
            }

            var taken = _due.ToList();
            _due.Clear();
            taken.ForEach(campaign => _waitingScans.Remove(campaign));
            return taken;
        }
    }
}
