namespace Actors.Tallying;

/// <inheritdoc cref="IEventMoveGrain"/>
/// <remarks>
/// Only the command is stored. After a failure, a reminder plans again, and the new plan omits what has been moved.
/// </remarks>
[CampaignPlacement]
[GrainType("eventmove")]
internal sealed class EventMoveGrain(
    [PersistentState("event-move-intent")] IPersistentState<MoveIntent> state,
    MovePlanner planner,
    Tickets tickets,
    ILogger<EventMoveGrain> logger
) : DurableWorkGrain<MoveIntent>(state, logger), IEventMoveGrain
{
    private const int TicketsPerStep = 500;

    private Queue<TicketMove[]> _batches = [];

    /// <summary>The revision of the rules for which the batches were planned, or null if there is no plan.</summary>
    private long? _plannedRevision;

    /// <summary>The counts of the current plan.</summary>
    private WorkProgress _progress = new(WorkStatus.Running);

    private string Slug => this.GetId();

    public async Task<ChangeEntryRulesStatus> StartAsync(MoveEvent command)
    {
        await BeginAsync(new MoveIntent(command));
        _plannedRevision = null;
        _progress = new(WorkStatus.Running);
        var status = await MoveRulesAsync(command);
        ContinueInBackground();
        return status;
    }

    public Task<WorkProgress> GetProgressAsync() => Task.FromResult(_progress with { Status = Status });

    protected override async Task<NextStep> StepAsync(MoveIntent intent, CancellationToken cancellationToken)
    {
        if (!intent.AreRulesMoved)
        {
            await MoveRulesAsync(intent.Command);
            return NextStep.Now;
        }

        var history = await GrainFactory.GetEntryRulesGrain(Slug).GetAsync();
        if (history.IsClosed)
        {
            return NextStep.None;
        }

        if (_plannedRevision != history.Revision)
        {
            await MoveReadersAndPlanAsync(intent.Command, history, cancellationToken);
            return NextStep.Now;
        }

        if (_batches.TryPeek(out var batch))
        {
            var failed = await ProcessItemsAsync(batch, MoveTicketAsync, cancellationToken);
            _batches.Dequeue();
            _progress = _progress.Add(batch.Length, failed);
            return NextStep.Now;
        }

        _plannedRevision = null;
        return _progress.Failed > 0 ? NextStep.Later : NextStep.None;
    }

    private async Task<ChangeEntryRulesStatus> MoveRulesAsync(MoveEvent command)
    {
        var outcome = await GrainFactory.GetEntryRulesGrain(Slug).MoveAsync(command);
        if (outcome.Status != ChangeEntryRulesStatus.Saved)
        {
            await ClearIntentAsync();
            return outcome.Status;
        }

        // Withdraw a warning for the former dates. Retention works out the new date by itself.
        var campaign = GrainFactory.GetCampaignGrain(Slug);
        await campaign.ScheduleAsync(anonymiseAt: null);
        if (command.PostponedUntil is { } until)
        {
            await campaign.PostponeAsync(until);
        }

        if (command.SignUp is { } times)
        {
            await GrainFactory.GetSignUpGrain(Slug).FollowMoveAsync(times);
        }

        await CheckpointAsync(new MoveIntent(command, AreRulesMoved: true));
        return outcome.Status;
    }

    private async Task MoveReadersAndPlanAsync(
        MoveEvent command,
        EntryRulesHistory history,
        CancellationToken cancellationToken
    )
    {
        var timeline = new EventTimeline(history);
        if (command.Readers)
        {
            await FanOut.RunAndCountAsync(
                await planner.ListReadersAsync(Slug, timeline, cancellationToken),
                FanOut.DefaultLimit,
                async reader => await GrainFactory.GetReaderGrain(reader.Id).MoveAsync(history) is not null,
                cancellationToken
            );
        }

        var moves = await planner.PlanTicketsAsync(Slug, timeline, cancellationToken);
        var chosen = moves.Where(move => move.IsPast ? command.PastCertificates : command.Certificates);
        _batches = new(chosen.Where(move => move.IsChange).Chunk(TicketsPerStep));
        _progress = new(WorkStatus.Running, Total: _batches.Sum(batch => batch.Length));
        _plannedRevision = history.Revision;
    }

    private async Task<bool> MoveTicketAsync(TicketMove move)
    {
        var edit = new TicketEdit(Validity: move.After, ExpectedValidity: move.Before, Origin: EditOrigin.Derived);
        var saved = await tickets.ChangeAsync(Slug, move.Certificate, edit);
        if (saved.Status is SaveCertificateStatus.Changed or SaveCertificateStatus.Revoked)
        {
            // The certificate was edited or replaced after the plan was made.
            _plannedRevision = null;
        }

        return saved.Status == SaveCertificateStatus.Saved;
    }
}
