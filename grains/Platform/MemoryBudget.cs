namespace Actors;

/// <summary>The sizes of a silo's largest caches, derived from the memory that its process may use.</summary>
/// <param name="MaxActivations">The number of activations that <see cref="ActivationLimiter"/> allows.</param>
/// <param name="BytesPerCache">The memory that a module's cache may use.</param>
public sealed record MemoryBudget(int MaxActivations, long BytesPerCache)
{
    /// <summary>Each cache may use a tenth of the heap. Requests and the garbage collector need most of the rest.</summary>
    private const int HeapDivisor = 10;

    private const int EstimatedActivationBytes = 4_096;

    /// <summary>Returns the budget for the container's limit or <c>GCHeapHardLimit</c>, or else for the machine.</summary>
    public static MemoryBudget ForCurrentProcess() => ForHeap(GC.GetGCMemoryInfo().TotalAvailableMemoryBytes);

    /// <remarks>The upper limit applies without a container limit, where the machine is shared with other programs.</remarks>
    internal static MemoryBudget ForHeap(long heapLimitBytes)
    {
        var share = heapLimitBytes / HeapDivisor;
        return new((int)Math.Clamp(share / EstimatedActivationBytes, 2_000, 50_000), share);
    }
}
