namespace Actors;

/// <summary>The sizes of a silo's largest caches, derived from the memory that its process may use.</summary>
/// <param name="MaxActivations">The number of activations that <see cref="ActivationLimiter"/> allows.</param>
/// <param name="MaxCachedEvents">The number of scan events that the gossip caches of all campaigns share.</param>
/// <param name="MinCachedEventsPerCampaign">
/// The smallest share of a campaign. Its cache must hold the events that are still travelling between silos, because an
/// event that is not in the cache is forwarded again.
/// </param>
public sealed record MemoryBudget(int MaxActivations, int MaxCachedEvents, int MinCachedEventsPerCampaign = 5_000)
{
    /// <summary>Each cache may use a tenth of the heap. Requests and the garbage collector need most of the rest.</summary>
    private const int HeapDivisor = 10;

    private const int EstimatedActivationBytes = 4_096;
    private const int EstimatedEventBytes = 512;

    /// <summary>The number of recent log rows that a silo keeps for all campaigns.</summary>
    public int MaxLogTailRows => Math.Clamp(MaxCachedEvents / 2, 16_384, 131_072);

    /// <summary>Returns the budget for the container's limit or <c>GCHeapHardLimit</c>, or else for the machine.</summary>
    public static MemoryBudget ForCurrentProcess() => ForHeap(GC.GetGCMemoryInfo().TotalAvailableMemoryBytes);

    /// <remarks>The upper limits apply without a container limit, where the machine is shared with other programs.</remarks>
    internal static MemoryBudget ForHeap(long heapLimitBytes)
    {
        var share = heapLimitBytes / HeapDivisor;
        return new(
            MaxActivations: (int)Math.Clamp(share / EstimatedActivationBytes, 2_000, 50_000),
            MaxCachedEvents: (int)Math.Min(share / EstimatedEventBytes, 1_000_000)
        );
    }

    /// <summary>Returns how many scan events each campaign may cache while a number of campaigns are active.</summary>
    public int GetCachedEventsPerCampaign(int campaignCount) =>
        Math.Max(MinCachedEventsPerCampaign, MaxCachedEvents / Math.Max(1, campaignCount));
}
