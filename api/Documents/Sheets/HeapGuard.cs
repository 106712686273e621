namespace Actors.Api.Importing;

/// <summary>
/// Stops the reading of a file before the heap is full. On a full heap, any allocation can fail, such as a scan's, and
/// a failure in a background job stops the process.
/// </summary>
internal sealed class HeapGuard
{
    /// <summary>The size at which garbage is collected, to see how much of the heap is really in use.</summary>
    private const double CollectionShare = 0.85;

    /// <summary>It is below <see cref="CollectionShare"/>, so that not every row causes a collection.</summary>
    private const double MaxUsedShare = 0.8;

    private readonly long _heapLimit = GC.GetGCMemoryInfo().TotalAvailableMemoryBytes;

    /// <param name="neededBytes">What is about to be allocated.</param>
    /// <exception cref="InsufficientMemoryException">The heap is nearly full.</exception>
    public void EnsureHeadroom(long neededBytes = 0)
    {
        if (GC.GetTotalMemory(forceFullCollection: false) + neededBytes <= _heapLimit * CollectionShare)
        {
            return;
        }

        GC.Collect();
        var used = GC.GetTotalMemory(forceFullCollection: false) + neededBytes;
        if (used > _heapLimit * MaxUsedShare)
        {
#pragma warning disable MA0012 // This is the exception for a check that is made before allocating, as in MemoryFailPoint.
            throw new InsufficientMemoryException($"The heap is nearly full: {used >> 20} of {_heapLimit >> 20} MB.");
#pragma warning restore MA0012
        }
    }
}
