namespace Actors.Printing;

/// <summary>Undoes an import of members. An item is the <see cref="MemberChange.Unit"/> of a change.</summary>
[GrainType("memberundo")]
internal sealed class MemberUndoGrain(
    [PersistentState("member-undo-intent")] IPersistentState<ImportUndoIntent> state,
    MemberImportStore imports,
    ILogger<MemberUndoGrain> logger
) : ImportUndoGrain<int>(state, logger), IMemberUndoGrain
{
    protected override ValueTask<ImmutableArray<int>> ListItemsAsync(CancellationToken cancellationToken) =>
        imports.ListUndoableUnitsAsync(ImportId, cancellationToken);

    protected override async Task<int> UndoAsync(int[] items, CancellationToken cancellationToken) =>
        await imports.UndoAsync(ImportId, items[0], items[^1], cancellationToken) ? 0 : items.Length;
}
