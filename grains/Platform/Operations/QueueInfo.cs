namespace Actors.Operations;

/// <summary>The item counts of a queue.</summary>
/// <param name="Waiting">The number of items that have not been sent yet.</param>
/// <param name="Retrying">The number of waiting items that have failed at least once.</param>
/// <param name="Overdue">The number of waiting items that were due more than 15 minutes ago.</param>
/// <param name="Failed">
/// The number of items that failed permanently in the last day, or null if the queue does not count them.
/// </param>
public sealed record QueueInfo(long Waiting, long Retrying, long Overdue, long? Failed)
{
    public static QueueInfo Empty { get; } = new(Waiting: 0, Retrying: 0, Overdue: 0, Failed: null);
}
