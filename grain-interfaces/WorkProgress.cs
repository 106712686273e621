namespace Actors;

/// <summary>The progress of work that continues in the background.</summary>
/// <param name="Processed">The number of items that need no more work.</param>
/// <param name="Total">The number of all items, or null if it is not known.</param>
/// <param name="Failed">The number of items that failed and will be retried.</param>
[GenerateSerializer, Immutable, Alias("actors.work-progress")]
public sealed record WorkProgress(WorkStatus Status, long Processed = 0, long? Total = null, long Failed = 0)
{
    /// <summary>Counts a batch of items, of which some may have failed.</summary>
    public WorkProgress Add(int attempted, int failed) =>
        this with
        {
            Processed = Processed + attempted - failed,
            Failed = Failed + failed,
        };
}
