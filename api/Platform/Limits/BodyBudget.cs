namespace Actors.Api.Limits;

/// <summary>
/// Limits the total memory that request bodies and partly received hub messages use in this process. One caller can use
/// at most a quarter of the budget, or more of a small heap's. All anonymous callers count as one caller, and one
/// network can use a quarter of their share.
/// </summary>
public sealed class BodyBudget(LimitsOptions limits) : SharedBudget(GetTotalBytes(limits), GetShareBytes(limits))
{
    /// <summary>
    /// A body up to this size does not count against the budget. Small requests such as scans are therefore served even
    /// when the budget is exhausted. The value equals the size limit for request headers.
    /// </summary>
    public const int MaxUncountedBytes = 16 << 10;

    /// <summary>
    /// Each caller may use at least this many bytes of the budget. It is enough for a dossier, which is the largest
    /// body that any route buffers by default.
    /// </summary>
    private const int MinShareBytes = 64 << 20;

    /// <summary>The rest of the heap is for what is parsed from the bodies, and for everything else.</summary>
    private const double MaxHeapShare = 0.4;

    /// <summary>Divides the share of anonymous callers between their networks.</summary>
    public SharedBudget AnonymousNetworks { get; } = new(GetShareBytes(limits), GetShareBytes(limits) / 4);

    private static long GetTotalBytes(LimitsOptions limits)
    {
        var heapShare = (long)(GC.GetGCMemoryInfo().TotalAvailableMemoryBytes * MaxHeapShare);
        return Math.Clamp(heapShare, GetShareBytes(limits), 4 * GetShareBytes(limits));
    }

    private static long GetShareBytes(LimitsOptions limits) => Math.Max(MinShareBytes, limits.BodyBytes);
}
