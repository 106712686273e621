namespace Actors.Tallying.Sources;

/// <summary>Deletes the results of old bulk actions, and the actions that were stored but never started.</summary>
internal sealed class BulkActionRetention(IGrainFactory grains, BulkActionStore store)
{
    public async Task ApplyAsync(CancellationToken cancellationToken)
    {
        await FanOut.ForEachSequentiallyAsync(
            await store.ListOldAsync(cancellationToken),
            DeleteAsync,
            cancellationToken
        );

        async Task DeleteAsync(BulkAction action)
        {
            if (action.IsFinished || await IsAbandonedAsync(action, cancellationToken))
            {
                await store.DeleteAsync(action.Id, cancellationToken);
            }
        }
    }

    /// <remarks>The row is read again, because the action may have finished since it was listed.</remarks>
    private async Task<bool> IsAbandonedAsync(BulkAction action, CancellationToken cancellationToken) =>
        await grains.GetBulkActionGrain(action.Campaign, action.Id).GetProgressAsync() is { Status: WorkStatus.Done }
        && await store.FindAsync(action.Id, cancellationToken) is { IsFinished: false };
}
