namespace Actors.Tallying;

/// <inheritdoc cref="IEventMoveGrain"/>
/// <remarks>
/// The plan is not stored. After a failure, a reminder plans again, and the new plan omits what has been moved. The
/// notice comes last, so that it shows the tickets' new times.
/// </remarks>
[CampaignPlacement]
[GrainType("eventmove")]
internal sealed class EventMoveGrain(
    [PersistentState("event-move-intent")] IPersistentState<MoveIntent> state,
    MovePlanner planner,
    Tickets tickets,
    EventChangeNotices notices,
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
        var known = command.Notifies ? await GetKnownRulesAsync() : Intent?.KnownRules;
        var intent = new MoveIntent(command, KnownRules: known, MovesTickets: Intent?.MovesTickets ?? false);
        await BeginAsync(intent);
        _plannedRevision = null;
        _progress = new(WorkStatus.Running);
        var status = await MoveRulesAsync(intent, command);
        ContinueInBackground();
        return status;
    }

    public async Task<ChangeEntryRulesOutcome> ChangeAndNotifyAsync(EntryRulesChange change)
    {
        var pending = Intent ?? new(Command: null);
        await BeginAsync(pending with { KnownRules = await GetKnownRulesAsync() });
        var outcome = await GrainFactory.GetEntryRulesGrain(Slug).ChangeAsync(change);
        await RunStepAsync(CancellationToken.None);
        return outcome;
    }

    public Task<WorkProgress> GetProgressAsync() => Task.FromResult(_progress with { Status = Status });

    protected override async Task<NextStep> StepAsync(MoveIntent intent, CancellationToken cancellationToken)
    {
        if (intent is { Command: { } unapplied, AreRulesMoved: false })
        {
            await MoveRulesAsync(intent, unapplied);
            return NextStep.Now;
        }

        var history = await GrainFactory.GetEntryRulesGrain(Slug).GetAsync();
        if (history.IsClosed)
        {
            return NextStep.None;
        }

        if (intent.Command is { } command && _plannedRevision != history.Revision)
        {
            await MoveReadersAndPlanAsync(command, history, cancellationToken);
            return NextStep.Now;
        }

        if (intent.Command is not null && _batches.TryPeek(out var batch))
        {
            if (intent is { KnownRules: not null, MovesTickets: false })
            {
                // Store this first, because a plan after a crash would not show that these tickets have moved.
                await CheckpointAsync(intent with { MovesTickets = true });
            }

            var failed = await ProcessItemsAsync(batch, MoveTicketAsync, cancellationToken);
            _batches.Dequeue();
            _progress = _progress.Add(batch.Length, failed);
            return NextStep.Now;
        }

        _plannedRevision = null;
        if (intent.Command is not null && _progress.Failed > 0)
        {
            return NextStep.Later;
        }

        if (intent.KnownRules is { } known)
        {
            await notices.RequestAsync(Slug, known, history, intent.MovesTickets, cancellationToken);
        }

        return NextStep.None;
    }

    /// <summary>Until a change has been announced, attendees know only the rules before it.</summary>
    private async Task<EntryRules> GetKnownRulesAsync() =>
        Intent?.KnownRules ?? (await GrainFactory.GetEntryRulesGrain(Slug).GetAsync()).GetCurrent();

    private async Task<ChangeEntryRulesStatus> MoveRulesAsync(MoveIntent intent, MoveEvent command)
    {
        var outcome = await GrainFactory.GetEntryRulesGrain(Slug).MoveAsync(command);
        if (outcome.Status != ChangeEntryRulesStatus.Saved)
        {
            if (intent.KnownRules is null)
            {
                await ClearIntentAsync();
            }
            else
            {
                // The notice of an earlier change may still be due.
                await CheckpointAsync(intent with { Command = null });
            }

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

        await CheckpointAsync(intent with { AreRulesMoved = true });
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
        ActorContext.Set(Actor.Product.Through(ParentOperation.BulkAction));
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
