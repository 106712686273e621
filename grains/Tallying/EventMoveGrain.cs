namespace Actors.Tallying;

/// <inheritdoc cref="IEventMoveGrain"/>
/// <remarks>
/// Only the command is stored. After a failure, a reminder plans again, and the new plan omits what has been moved.
/// </remarks>
[CampaignPlacement]
[GrainType("eventmove")]
internal sealed partial class EventMoveGrain(
    [PersistentState("event-move-intent")] IPersistentState<MoveIntent> intent,
    MovePlanner planner,
    ILogger<EventMoveGrain> logger
) : Grain, IEventMoveGrain, IRemindable
{
    private const string ResumeReminder = "resume";
    private const int TicketsPerStep = 500;
    private static readonly TimeSpan s_retryInterval = TimeSpan.FromMinutes(1);

    private Queue<TicketMove[]> _batches = [];

    /// <summary>The revision of the rules for which the batches were planned, or null if there is no plan.</summary>
    private long? _plannedRevision;
    private IGrainTimer? _timer;

    private string Slug => this.GetId();

    public override Task OnActivateAsync(CancellationToken cancellationToken)
    {
        if (intent.RecordExists)
        {
            ScheduleStep();
        }

        return Task.CompletedTask;
    }

    public async Task<ChangeEntryRulesStatus> StartAsync(MoveEvent command)
    {
        // Register the reminder first. Otherwise a crash in between would leave an intent that is never resumed.
        await this.RegisterOrUpdateReminder(ResumeReminder, s_retryInterval, s_retryInterval);
        await this.StoreAsync(intent, new MoveIntent(command));
        _plannedRevision = null;
        var status = await MoveRulesAsync(command);
        ScheduleStep();
        return status;
    }

    public Task<bool> IsRunningAsync() => Task.FromResult(intent.RecordExists);

    public Task ReceiveReminder(string reminderName, TickStatus status)
    {
        ScheduleStep();
        return Task.CompletedTask;
    }

    private void ScheduleStep()
    {
        var paused = new GrainTimerCreationOptions(Timeout.InfiniteTimeSpan, Timeout.InfiniteTimeSpan)
        {
            KeepAlive = true,
        };
        _timer ??= this.RegisterGrainTimer(RunStepAsync, paused);
        _timer.Change(TimeSpan.Zero, Timeout.InfiniteTimeSpan);
    }

    private async Task RunStepAsync(CancellationToken cancellationToken)
    {
        try
        {
            if (intent.RecordExists)
            {
                await AdvanceAsync(intent.State.Command, cancellationToken);
                ScheduleStep();
            }
            else if (await this.GetReminder(ResumeReminder, cancellationToken) is { } reminder)
            {
                await this.UnregisterReminder(reminder, cancellationToken);
            }
        }
        catch (Exception exception) when (exception is not OutOfMemoryException)
        {
            _plannedRevision = null;
            LogInterrupted(exception, Slug);
        }
    }

    private async Task AdvanceAsync(MoveEvent command, CancellationToken cancellationToken)
    {
        var history = await GrainFactory.GetEntryRulesGrain(Slug).GetAsync();
        if (!intent.State.AreRulesMoved)
        {
            await MoveRulesAsync(command);
        }
        else if (!history.IsClosed && _plannedRevision != history.Revision)
        {
            await MoveReadersAndPlanAsync(command, history, cancellationToken);
        }
        else if (!history.IsClosed && _batches.TryDequeue(out var batch))
        {
            await FanOut.RunAndCountAsync(batch, FanOut.DefaultLimit, MoveTicketAsync, cancellationToken);
        }
        else
        {
            await this.ClearIfStoredAsync(intent);
        }
    }

    private async Task<ChangeEntryRulesStatus> MoveRulesAsync(MoveEvent command)
    {
        var outcome = await GrainFactory.GetEntryRulesGrain(Slug).MoveAsync(command);
        if (outcome.Status != ChangeEntryRulesStatus.Saved)
        {
            await this.ClearIfStoredAsync(intent);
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

        await this.StoreAsync(intent, new MoveIntent(command, AreRulesMoved: true));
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
        _plannedRevision = history.Revision;
    }

    private async Task<bool> MoveTicketAsync(TicketMove move)
    {
        CampaignHint.Set(move.Certificate, Slug);
        var grain = GrainFactory.GetCertificateGrain(move.Certificate);
        if (await grain.GetAsync() is not { } ticket)
        {
            return false;
        }

        var expected = new CertificateContent(ticket.Data, ticket.Metadata, move.Before.Start, move.Before.End);
        var saved = await grain.SaveAsync(
            new SaveCertificate(Slug, ticket.Data, ticket.Metadata, move.After.Start, move.After.End, expected)
        );
        if (saved.Status is SaveCertificateStatus.Changed or SaveCertificateStatus.Revoked)
        {
            // The certificate was edited or replaced after the plan was made.
            _plannedRevision = null;
        }

        return saved.Status == SaveCertificateStatus.Saved;
    }

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "Moving campaign {Campaign} was interrupted. It will be resumed within a minute."
    )]
    private partial void LogInterrupted(Exception exception, string campaign);
}
