namespace Actors.Permits;

/// <summary>Undoes an import of permits. An item is a dossier's key.</summary>
[GrainType("permitundo")]
internal sealed class PermitUndoGrain(
    [PersistentState("permit-undo-intent")] IPersistentState<ImportUndoIntent> state,
    PermitRegister register,
    PermitBatchWriter batches,
    BulkWriteSize writeSize,
    SkippedItemTracker skipped,
    ILogger<PermitUndoGrain> logger
) : ImportUndoGrain<string>(state, logger), IPermitUndoGrain
{
    protected override ValueTask<ImmutableArray<string>> ListItemsAsync(CancellationToken cancellationToken) =>
        register.ListImportedKeysAsync(ImportId, cancellationToken);

    protected override async Task<int> UndoAsync(string[] items, CancellationToken cancellationToken)
    {
        var remaining = await batches.TryUndoImportAsync(items, ImportId);
        return await ProcessItemsAsync(remaining, UndoPermitAsync, cancellationToken, writeSize.ConcurrentCalls);
    }

    private Task UndoPermitAsync(string key) =>
        skipped.RunOrSkipAsync(nameof(PermitUndoGrain), $"dossier {key}", () =>
            GrainFactory.GetDossierGrain(key).UndoImportAsync(ImportId)
        );
}
