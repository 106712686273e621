using System.Collections.Concurrent;

namespace Actors.Tallying.Sources;

/// <summary>Deletes certificates, and their emails. The attendee list follows by itself.</summary>
public sealed class TicketDeleter(Tickets tickets, TicketUsageStore usages, OutboxStore outbox, BulkWriteSize writeSize)
{
    /// <summary>Deletes a batch, and returns the UUIDs that are deleted now. It can be repeated.</summary>
    /// <param name="onlyIfUntouched">See <see cref="ICertificateGrain.DeleteAsync"/>.</param>
    public async Task<HashSet<Guid>> DeleteAsync(
        string campaign,
        IReadOnlyCollection<Guid> ids,
        bool onlyIfUntouched,
        CancellationToken cancellationToken
    )
    {
        // Start with the emails. After a crash, nothing leads back to a certificate that is already deleted.
        var withMail = await usages.ListWithMailAsync(ids, cancellationToken);
        foreach (var id in withMail)
        {
            await outbox.EraseAsync(campaign, id, cancellationToken);
        }

        var deleted = new ConcurrentQueue<Guid>();
        var options = new ParallelOptions
        {
            MaxDegreeOfParallelism = writeSize.ConcurrentCalls,
            CancellationToken = cancellationToken,
        };
        await Parallel.ForEachAsync(ids, options, async (id, _) =>
        {
            if (await tickets.DeleteAsync(campaign, id, onlyIfUntouched))
            {
                deleted.Enqueue(id);
            }
        });
        return [.. deleted];
    }
}
