using System.Collections.Concurrent;

namespace Actors.Tallying.Sources;

/// <summary>Revokes or deletes the selected tickets.</summary>
internal sealed class WithdrawalOperation(
    Tickets tickets,
    TicketStore ticketStore,
    TicketUsageStore usages,
    TicketDeleter deleter
) : IBulkOperation
{
    public Task ApplyAsync(BulkAction action, BulkStep step, CancellationToken cancellationToken) =>
        step.RunTogetherAsync(
            step.ListPending(),
            ids => WithdrawAsync(action, step, ids, cancellationToken),
            cancellationToken
        );

    private async Task WithdrawAsync(BulkAction action, BulkStep step, Guid[] ids, CancellationToken cancellationToken)
    {
        var kind = action.Command.Kind;
        var found = await usages.ReadAsync(action.Campaign, ids, cancellationToken);
        var plan = ids.ToDictionary(id => id, id => BulkRules.DecideWithdrawal(kind, id, found.GetValueOrDefault(id)));
        var affected = Array.FindAll(ids, id => plan[id].Outcome is BulkOutcome.Done);

        // These were replaced after the request, because the selection settles those that were replaced before.
        var replacedSince = Array.FindAll(ids, id => found.GetValueOrDefault(id) is { IsReplaced: true });
        foreach (var id in ids.Except(affected).Except(replacedSince))
        {
            step.Record(plan[id]);
        }

        await step.BeginAsync(plan.Values);
        if (kind is BulkActionKind.Delete)
        {
            // A deletion cannot be taken back, so staff must select the new ticket themselves.
            foreach (var id in replacedSince)
            {
                step.Record(BulkItem.RefuseEdited(id));
            }

            await step.RunTogetherAsync(affected, DeleteAsync, cancellationToken);
        }
        else
        {
            var others = await RevokeUnreplacedAsync(action, step, plan, affected, cancellationToken);
            await step.RunEachAsync([.. others, .. replacedSince], RevokeAsync, cancellationToken);
        }

        async Task RevokeAsync(Guid id)
        {
            var status = await tickets.RevokeAsync(action.Campaign, id, RevokeUnless.Transferred);
            var result = status switch
            {
                RevokeStatus.Revoked => BulkRules.DescribeWithdrawn(found[id]),
                RevokeStatus.Transferred => BulkItem.RefuseEdited(id),
                _ => plan[id],
            };
            step.Record(result);
        }

        async Task DeleteAsync(Guid[] current)
        {
            // Earlier codes go first, because a repeated step skips a ticket whose current code is deleted.
            var replaced = await usages.ListReplacedAsync(current, cancellationToken);
            await deleter.DeleteAsync(action.Campaign, replaced, onlyIfUntouched: false, cancellationToken);
            var deleted = await deleter.DeleteAsync(
                action.Campaign,
                current,
                onlyIfUntouched: false,
                cancellationToken
            );
            foreach (var id in current)
            {
                step.Record(deleted.Contains(id) ? plan[id] : new(id, BulkOutcome.Unchanged));
            }
        }
    }

    /// <summary>Revokes the tickets of which no replacement can be pending, and returns the others.</summary>
    private async Task<Guid[]> RevokeUnreplacedAsync(
        BulkAction action,
        BulkStep step,
        Dictionary<Guid, BulkItem> plan,
        Guid[] ids,
        CancellationToken cancellationToken
    )
    {
        var requested = await ticketStore.ListReplacementRequestedAsync(ids, cancellationToken);
        var statuses = new ConcurrentDictionary<Guid, RevokeStatus>();
        await step.RunEachAsync(
            [.. ids.Except(requested)],
            async id =>
                statuses[id] = await tickets.RevokeCertificateAsync(action.Campaign, id, RevokeUnless.Transferred),
            cancellationToken
        );

        // A replacement that was requested meanwhile may have read its ticket as valid.
        var revoked = statuses
            .Where(status => status.Value is RevokeStatus.Revoked)
            .Select(status => status.Key)
            .Except(await ticketStore.ListReplacementRequestedAsync(statuses.Keys, cancellationToken))
            .ToList();
        revoked.ForEach(id => step.Record(plan[id]));
        return [.. requested, .. statuses.Keys.Except(revoked)];
    }
}
