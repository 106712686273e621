namespace Actors.Storage;

/// <summary>Decides how many records an import, an undo or a bulk action writes together.</summary>
/// <remarks>
/// SQLite writes every changed page at each commit, and random keys change most pages of an index. Few large
/// transactions therefore write far less, but a scan waits for the running one. PostgreSQL has neither effect.
/// </remarks>
public sealed class BulkWriteSize(Tables tables, TimeProvider time)
{
    public const int Small = 200;
    public const int Large = 5_000;

    /// <summary>Each call holds an activation in memory, and all must be answered within the timeout of a call.</summary>
    public const int MaxConcurrentCalls = 1_000;

    /// <summary>A large batch of tickets takes about 50 MB while it is written and indexed.</summary>
    private const long MinFreeBytesForLarge = 120 << 20;
    private const int Medium = 1_000;
    private const int ProgressSteps = 20;
    private const long NoScan = long.MinValue;

    internal static readonly TimeSpan QuietPeriod = TimeSpan.FromSeconds(30);

    private long _lastScanAt = NoScan;

    /// <summary>The most rows for one transaction.</summary>
    public int Current => PrefersLarge ? LargestThatFits : Small;

    /// <summary>How many records to change at once, if each needs a grain call or has rows in many tables.</summary>
    public int ConcurrentCalls => PrefersLarge ? MaxConcurrentCalls : FanOut.DefaultLimit;

    private static int LargestThatFits
    {
        get
        {
            var memory = GC.GetGCMemoryInfo();
            var freeBytes = memory.TotalAvailableMemoryBytes - memory.HeapSizeBytes + memory.FragmentedBytes;
            return freeBytes < MinFreeBytesForLarge ? Medium : Large;
        }
    }

    private bool PrefersLarge
    {
        get
        {
            var lastScanAt = Volatile.Read(ref _lastScanAt);
            return !tables.IsPostgres && (lastScanAt == NoScan || time.GetElapsedTime(lastScanAt) >= QuietPeriod);
        }
    }

    /// <summary>Returns how many records a step of background work takes. A crash repeats at most that many.</summary>
    public static int GetStepSize(int total) => Math.Clamp(total / ProgressSteps, Small, MaxConcurrentCalls);

    /// <summary>Returns the size of the next batch. Little work is split too, so that its progress can be shown.</summary>
    public int GetBatchSize(int total) => Math.Clamp(total / ProgressSteps, Small, Current);

    /// <summary>Keeps the batches small for a while, because more scans are likely.</summary>
    public void RecordScan() => Volatile.Write(ref _lastScanAt, time.GetTimestamp());
}
