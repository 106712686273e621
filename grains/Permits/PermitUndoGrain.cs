namespace Actors.Permits;

/// <inheritdoc cref="IPermitUndoGrain"/>
/// <remarks>No dossier key is stored here, because an undone permit leaves the import's list by itself.</remarks>
[GrainType("permitundo")]
internal sealed class PermitUndoGrain(
    [PersistentState("permit-undo-intent")] IPersistentState<PermitUndoIntent> state,
    PermitRegister register,
    SkippedItemTracker skipped,
    ILogger<PermitUndoGrain> logger
) : DurableWorkGrain<PermitUndoIntent>(state, logger), IPermitUndoGrain
{
    private const int PermitsPerStep = 200;

    /// <summary>The keys that the current attempt has yet to process, or null between attempts.</summary>
    private Queue<string[]>? _batches;
    private WorkProgress _progress = new(WorkStatus.Running);

    private Guid ImportId => Guid.ParseExact(this.GetId(), "N");

    public async Task StartAsync(int total)
    {
        await BeginAsync(Intent ?? new PermitUndoIntent(total));
        _batches = null;
        ContinueInBackground();
    }

    public Task<WorkProgress> GetProgressAsync() => Task.FromResult(_progress with { Status = Status });

    protected override async Task<NextStep> StepAsync(PermitUndoIntent intent, CancellationToken cancellationToken)
    {
        if (_batches is null)
        {
            var keys = await register.ListImportedKeysAsync(ImportId, cancellationToken);
            var total = Math.Max(intent.Total, keys.Length);
            _batches = new(keys.Chunk(PermitsPerStep));
            _progress = new(WorkStatus.Running, Processed: total - keys.Length, total);
        }

        if (_batches.TryPeek(out var batch))
        {
            var failed = await ProcessItemsAsync(batch, UndoAsync, cancellationToken);
            _batches.Dequeue();
            _progress = _progress.Add(batch.Length, failed);
            return NextStep.Now;
        }

        _batches = null;
        return _progress.Failed > 0 ? NextStep.Later : NextStep.None;
    }

    private Task UndoAsync(string key) =>
        skipped.RunOrSkipAsync(nameof(PermitUndoGrain), $"dossier {key}", () =>
            GrainFactory.GetDossierGrain(key).UndoImportAsync(ImportId)
        );
}
