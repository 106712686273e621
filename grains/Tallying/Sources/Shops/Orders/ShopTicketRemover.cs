namespace Actors.Tallying.Sources;

/// <summary>Takes back what a connection added to a campaign.</summary>
internal sealed class ShopTicketRemover(
    ShopTicketStore store,
    TicketUsageStore usages,
    TicketDeleter deleter,
    ShopRulesWriter rules
)
{
    /// <returns>True if nothing is left, or false if it must be called again.</returns>
    public async Task<bool> RemoveBatchAsync(
        string campaign,
        ShopSubscription subscription,
        CancellationToken cancellationToken
    )
    {
        var rows = await store.ListAddedAsync(campaign, subscription.Source, cancellationToken);
        if (rows.IsEmpty)
        {
            await rules.RevertAsync(campaign, subscription, cancellationToken);
            return true;
        }

        ActorContext.SetOperation(ParentOperation.Undo);
        var current = rows.Select(row => row.Certificate).ToList();
        var replaced = await usages.ListReplacedAsync(current, cancellationToken);
        await deleter.DeleteAsync(campaign, [.. replaced, .. current], onlyIfUntouched: false, cancellationToken);
        await store.DeleteAsync(campaign, subscription.Source, rows.Select(row => row.TicketId), cancellationToken);
        return false;
    }
}
