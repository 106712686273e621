namespace Actors.Api.Operations;

/// <summary>
/// A check of a queue, whose counts appear on the status page and in the <c>actors.queue.*</c> metrics.
/// </summary>
public abstract class QueueStatusCheck(string name, LocalizableText label, int order, ProductModule? product = null)
    : StatusCheck(order, product)
{
    /// <summary>The value of the metrics' <c>queue</c> label.</summary>
    public string Name => name;

    public abstract QueueInfo GetQueue(StoredStatus stored);

    public override StatusRow DescribeQueue(StoredStatus? stored) =>
        new(label, stored is null ? [] : [.. DescribeCounts(GetQueue(stored))]);

    private static IEnumerable<LocalizableText> DescribeCounts(QueueInfo queue)
    {
        yield return TranslatablePlural("{count} waiting", "{count} waiting", queue.Waiting);
        if (queue.Retrying > 0)
        {
            yield return TranslatablePlural("{count} to try again", "{count} to try again", queue.Retrying);
        }

        if (queue.Overdue > 0)
        {
            yield return TranslatablePlural("{count} overdue", "{count} overdue", queue.Overdue);
        }

        if (queue.Failed is { } failed and > 0)
        {
            yield return TranslatablePlural("{count} failed in 24 hours", "{count} failed in 24 hours", failed);
        }
    }
}
