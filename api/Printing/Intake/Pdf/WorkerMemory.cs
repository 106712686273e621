namespace Actors.Api.Printing;

/// <summary>Shares a memory limit between the API process and its <see cref="PdfWorker"/> processes.</summary>
/// <remarks>A container's limit counts them together, so workers get what the API's heap leaves unused.</remarks>
internal static class WorkerMemory
{
    private const long MaxHeapBytes = 256 << 20;
    private const int MaxWorkers = 4;

    private static readonly long s_apiHeapBytes = GC.GetGCMemoryInfo().TotalAvailableMemoryBytes;

    /// <summary>The number of workers: one in 512 MB, and four from 2 GB.</summary>
    public static int WorkerCount => (int)Math.Clamp(s_apiHeapBytes / MaxHeapBytes, 1, MaxWorkers);

    /// <summary>How long a worker waits for another file. In 512 MB, a full heap leaves no room for its 35 MB.</summary>
    public static TimeSpan IdleTimeout => WorkerCount == 1 ? TimeSpan.FromSeconds(3) : Timeout.InfiniteTimeSpan;

    /// <summary>The limit on each worker's heap.</summary>
    public static long HeapBytes => Math.Min(MaxHeapBytes, s_apiHeapBytes / 2);

    /// <summary>Releases the API's garbage if a worker would not fit beside it, as after a large import.</summary>
    public static void MakeRoom()
    {
        if (GC.GetGCMemoryInfo().TotalCommittedBytes + HeapBytes > s_apiHeapBytes)
        {
            ReleaseGarbage();
        }
    }

    public static void ReleaseGarbage() =>
        GC.Collect(GC.MaxGeneration, GCCollectionMode.Aggressive, blocking: true, compacting: true);

    /// <summary>Makes Linux end this worker when memory runs out. By default, it ends the largest process.</summary>
    public static void YieldToApiProcess()
    {
        if (!OperatingSystem.IsLinux())
        {
            return;
        }

        try
        {
            File.WriteAllText("/proc/self/oom_score_adj", "1000");
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            // Some sandboxes refuse it. The worker's own limits still apply.
        }
    }
}
