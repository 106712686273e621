namespace Actors.Tallying.Sources;

/// <summary>Undoes an import: first its tickets, and then the ticket types and the setting that it changed.</summary>
internal sealed class UndoOperation(
    IGrainFactory grains,
    ImportJournalStore journal,
    TicketUndoer undoer,
    BulkActionStore store
) : IBulkOperation
{
    /// <remarks>A later import relies on the tickets that it has found.</remarks>
    public async Task<bool> MayContinueAsync(BulkAction action, CancellationToken cancellationToken) =>
        await FindImportAsync(action, cancellationToken) is not null
        && await grains.GetCampaignGrain(action.Campaign).GetAsync() is not { Lifecycle.IsArchived: true };

    public async Task ApplyAsync(BulkAction action, BulkStep step, CancellationToken cancellationToken)
    {
        foreach (var wereAdded in (bool[])[true, false])
        {
            await step.RunTogetherAsync(
                step.ListPending(item => item.WasAdded == wereAdded),
                ids => UndoAsync(action, step, ids, wereAdded, cancellationToken),
                cancellationToken
            );
        }
    }

    public async Task CompleteAsync(BulkAction action, CancellationToken cancellationToken)
    {
        // If a ticket has failed, the import does not count as undone, so that the console offers to finish the undo.
        var items = await store.ListItemsAsync(action.Id, cancellationToken);
        var import = await FindImportAsync(action, cancellationToken);
        if (import is null || !items.TrueForAll(item => item.IsSettled()))
        {
            return;
        }

        var unusedTypes = await undoer.ListUnusedTypesAsync(
            action.Campaign,
            import,
            countLeaving: _ => 0,
            cancellationToken
        );
        if (unusedTypes.Length > 0)
        {
            await grains.GetEntryRulesGrain(action.Campaign).ChangeAsync(new(TypesToRemove: unusedTypes));
        }

        if (action.Command.Import is { RestoresBarcodeSetting: true } && import.State is not ImportState.Undone)
        {
            var setting = new DoorSettings(
                Gates: null,
                ReadableMetadata: null,
                OfflineRoster: null,
                OfflineGuessableBarcodes: import.Settings.WasCheckedOffline is true
            );
            await grains.GetCampaignGrain(action.Campaign).ConfigureAsync(setting);
        }

        await journal.SetStateAsync(import.Id, ImportState.Undone, cancellationToken);
    }

    private async Task<RecordedImport?> FindImportAsync(BulkAction action, CancellationToken cancellationToken)
    {
        var latest = await journal.FindAsync(action.Campaign, cancellationToken);
        return latest?.Id == action.Command.Import!.Id ? latest : null;
    }

    private async Task UndoAsync(
        BulkAction action,
        BulkStep step,
        Guid[] ids,
        bool wereAdded,
        CancellationToken cancellationToken
    )
    {
        var planned = await undoer.PlanAsync(action.Campaign, ids, wereAdded, cancellationToken);
        var plan = planned.ToDictionary(undo => undo.Imported);
        foreach (var neverSaved in ids.Except(plan.Keys))
        {
            step.Record(new(neverSaved, BulkOutcome.Unchanged));
        }

        await step.BeginAsync(planned.Select(undo => undo.ToItem()));
        await step.RunTogetherAsync([.. plan.Keys], ApplyPlanAsync, cancellationToken);

        async Task ApplyPlanAsync(Guid[] chosen)
        {
            var undos = Array.ConvertAll(chosen, id => plan[id]);
            var results = await undoer.ApplyAsync(action.Campaign, action.Command.Import!.Id, undos, cancellationToken);

            // A ticket cannot get its barcode back while a deferred ticket has it, so it stays pending too.
            foreach (
                var result in results.Where(undo => !step.HasDeferred || undo.Outcome == plan[undo.Imported].Outcome)
            )
            {
                step.Record(result.ToItem());
            }
        }
    }
}
