namespace Actors.Tallying;

/// <inheritdoc cref="IBulkActionGrain"/>
/// <remarks>Each step processes one batch and stores its results.</remarks>
[CampaignPlacement]
[GrainType("bulkaction")]
internal sealed class BulkActionGrain(
    [PersistentState("bulk-action-intent")] IPersistentState<BulkActionIntent> state,
    BulkActionStore store,
    ChangeOperation changes,
    WithdrawalOperation withdrawals,
    UndoOperation undo,
    BulkStepLimiter limiter,
    BulkWriteSize writeSize,
    EntryRulesCache rules,
    ILogger<BulkActionGrain> logger
) : DurableWorkGrain<BulkActionIntent>(state, logger), IBulkActionGrain
{
    /// <summary>A ticket that fails for an hour is reported to staff. A database outage uses no attempt.</summary>
    private const int MaxAttempts = 60;

    /// <summary>The last batch of the current attempt. A new activation starts at the first pending one.</summary>
    private long _cursor;

    /// <summary>The number of tickets that the latest attempt has left for the next one.</summary>
    private int _deferred;

    private Guid Id => Guid.ParseExact(this.GetId().Split(':')[^1], "N");

    public async Task StartAsync()
    {
        if (Intent is null)
        {
            await BeginAsync(new BulkActionIntent(Attempt: 1, ActorContext.Current));
            ContinueInBackground();
        }
    }

    public async Task<WorkProgress> GetProgressAsync()
    {
        // Read the status first, so that a finished action is never reported with earlier counts.
        var progress = new WorkProgress(Status, Failed: Status is WorkStatus.Done ? 0 : _deferred);
        var (total, pending) = await store.CountAsync(Id, CancellationToken.None);
        return progress with { Processed = total - pending, Total = total };
    }

    protected override async Task<NextStep> StepAsync(BulkActionIntent intent, CancellationToken cancellationToken)
    {
        if (await store.FindAsync(Id, cancellationToken) is not { IsFinished: false } action)
        {
            return NextStep.None;
        }

        ActorContext.Set(intent.Actor);
        ActorContext.SetOperation(
            action.Command.Kind is BulkActionKind.UndoImport ? ParentOperation.Undo : ParentOperation.BulkAction
        );
        var operation = GetOperation(action);
        if (
            (await rules.GetAsync(action.Campaign)).IsClosed
            || !await operation.MayContinueAsync(action, cancellationToken)
        )
        {
            await store.FinishAsync(Id, cancellationToken);
            return NextStep.None;
        }

        if (await store.FindPendingBatchAsync(Id, _cursor, cancellationToken) is { } batch)
        {
            return await ProcessAsync(action, batch, intent.Attempt >= MaxAttempts, cancellationToken);
        }

        if ((await store.CountAsync(Id, cancellationToken)).Pending > 0)
        {
            await CheckpointAsync(intent with { Attempt = intent.Attempt + 1 });
            _cursor = 0;
            return NextStep.Later;
        }

        await operation.CompleteAsync(action, cancellationToken);
        await store.FinishAsync(Id, cancellationToken);
        return NextStep.None;
    }

    private IBulkOperation GetOperation(BulkAction action) =>
        action.Command.Kind switch
        {
            BulkActionKind.UndoImport => undo,
            BulkActionKind.Revoke or BulkActionKind.Delete => withdrawals,
            _ => changes,
        };

    private async Task<NextStep> ProcessAsync(
        BulkAction action,
        BulkBatch batch,
        bool isLastAttempt,
        CancellationToken cancellationToken
    )
    {
        var deferredEarlier = _cursor == 0 ? 0 : _deferred;
        var step = new BulkStep(
            batch.Items,
            followsDeferred: deferredEarlier > 0,
            isLastAttempt,
            writeSize.ConcurrentCalls,
            items => store.SaveBatchAsync(action.Id, batch with { Items = items }, cancellationToken),
            Logger
        );
        await limiter.RunAsync(
            () => GetOperation(action).ApplyAsync(action, step, cancellationToken),
            cancellationToken
        );
        await step.SaveAsync();

        var deferred = step.ListPending().Length;
        _deferred = deferredEarlier + deferred;
        _cursor = batch.Number;

        // In an outage, each ticket of the next batch would only wait for its timeout.
        return deferred >= FanOut.MaxOutageFailures ? NextStep.Later : NextStep.Now;
    }
}
