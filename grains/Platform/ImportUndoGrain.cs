namespace Actors;

/// <summary>The steps of an <see cref="IImportUndoGrain"/>.</summary>
/// <remarks>No item is stored here, because an undone item leaves the import's list by itself.</remarks>
public abstract class ImportUndoGrain<TItem>(IPersistentState<ImportUndoIntent> state, ILogger logger)
    : DurableWorkGrain<ImportUndoIntent>(state, logger)
{
    /// <summary>The items that the current attempt has yet to process, or null between attempts.</summary>
    private Queue<TItem[]>? _batches;
    private WorkProgress _progress = new(WorkStatus.Running);

    protected Guid ImportId => Guid.ParseExact(this.GetId(), "N");

    public async Task StartAsync(int total)
    {
        await BeginAsync(Intent ?? new ImportUndoIntent(total, ActorContext.Current));
        _batches = null;
        ContinueInBackground();
    }

    public Task<WorkProgress> GetProgressAsync() => Task.FromResult(_progress with { Status = Status });

    protected override async Task<NextStep> StepAsync(ImportUndoIntent intent, CancellationToken cancellationToken)
    {
        ActorContext.Set(intent.Actor);
        ActorContext.SetOperation(ParentOperation.Undo);
        if (_batches is null)
        {
            var items = await ListItemsAsync(cancellationToken);
            var total = Math.Max(intent.Total, items.Length);
            _batches = new(items.Chunk(BulkWriteSize.GetStepSize(total)));
            _progress = new(WorkStatus.Running, Processed: total - items.Length, total);
        }

        if (_batches.TryPeek(out var batch))
        {
            var failed = await UndoAsync(batch, cancellationToken);
            _batches.Dequeue();
            _progress = _progress.Add(batch.Length, failed);
            return NextStep.Now;
        }

        _batches = null;
        return _progress.Failed > 0 ? NextStep.Later : NextStep.None;
    }

    /// <summary>Returns an item for each record that is still to be undone.</summary>
    protected abstract ValueTask<ImmutableArray<TItem>> ListItemsAsync(CancellationToken cancellationToken);

    /// <summary>Undoes consecutive items, and returns how many of them must be retried. It must be idempotent.</summary>
    protected abstract Task<int> UndoAsync(TItem[] items, CancellationToken cancellationToken);
}
