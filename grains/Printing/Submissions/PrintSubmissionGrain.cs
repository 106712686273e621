namespace Actors.Printing;

/// <inheritdoc cref="IPrintSubmissionGrain"/>
/// <remarks>
/// The terminal's acceptance is the commit point. Before it, a submission is undone, and after it, it is completed.
/// This is not part of <see cref="TerminalGrain"/> because file grains call that grain, which could deadlock.
/// </remarks>
internal sealed partial class PrintSubmissionGrain(
    [PersistentState("print-submission")] IPersistentState<PrintSubmissionState> state,
    ILogger<PrintSubmissionGrain> logger
) : Grain, IPrintSubmissionGrain, IRemindable
{
    private const string RecoveryReminder = "recovery";

    /// <summary>Beyond this number, the oldest intent is dropped, and its reservations are left to expire.</summary>
    private const int MaxPending = 50;

    private static readonly TimeSpan s_recoveryInterval = TimeSpan.FromMinutes(1);

    /// <summary>
    /// The submissions that are not settled. Settling is idempotent, so a removal is not worth a write of its own. It
    /// is persisted with the next submission or by the reminder.
    /// </summary>
    private ImmutableArray<QueuePrint> _pending = [];

    private bool _isReminderRegistered;

    private string TerminalId => this.GetId();

    private ITerminalGrain Terminal => GrainFactory.GetTerminalGrain(TerminalId);

    public override Task OnActivateAsync(CancellationToken cancellationToken)
    {
        _pending = state.State.Pending.IsDefault ? [] : state.State.Pending;
        return Task.CompletedTask;
    }

    public async Task<PrintSubmissionOutcome> SubmitAsync(QueuePrint command)
    {
        if (await Terminal.GetJobAsync(command.Id) is not null)
        {
            // This is a retry. The job may have ended already, so reserving its sheets again would leak them.
            await TrySettleAsync(command, RecoverAsync);
            return new(QueueStatus.Queued, ExceededQuota: null);
        }

        await StoreIntentAsync(command);
        PrintSubmissionOutcome outcome;
        try
        {
            outcome = await ReserveAndQueueAsync(command);
        }
        catch
        {
            await TrySettleAsync(command, RecoverAsync);
            throw;
        }

        if (outcome.Status is QueueStatus.Queued)
        {
            await TrySettleAsync(command, BindFilesAsync);
        }
        else
        {
            await TrySettleAsync(command, ReleaseSheetsAsync);
        }

        return outcome;
    }

    public async Task ReceiveReminder(string reminderName, TickStatus status)
    {
        foreach (var command in _pending)
        {
            await TrySettleAsync(command, RecoverAsync);
        }

        if (!_pending.IsEmpty)
        {
            return;
        }

        if (state.RecordExists)
        {
            await this.WriteOrDeactivateAsync(state.ClearStateAsync);
        }

        _isReminderRegistered = false;
        if (await this.GetReminder(RecoveryReminder) is { } reminder)
        {
            await this.UnregisterReminder(reminder);
        }
    }

    private async Task StoreIntentAsync(QueuePrint command)
    {
        // Register the reminder before writing the state, so that a stored intent is always recovered.
        if (!_isReminderRegistered)
        {
            await this.RegisterOrUpdateReminder(RecoveryReminder, s_recoveryInterval, s_recoveryInterval);
            _isReminderRegistered = true;
        }

        var others = _pending.Where(other => other.Id != command.Id).TakeLast(MaxPending - 1);
        ImmutableArray<QueuePrint> next = [.. others, command];
        await this.StoreAsync(state, new PrintSubmissionState { Pending = next });
        _pending = next;
    }

    private async Task<PrintSubmissionOutcome> ReserveAndQueueAsync(QueuePrint command)
    {
        foreach (var owner in command.Files.Where(file => file.Owner is not null).GroupBy(file => file.Owner!.Value))
        {
            var quota = await GrainFactory
                .GetPrintQuotaGrain(owner.Key)
                .ReserveAsync([.. owner.Select(file => new SheetReservation(file.Print, file.Sheets))]);
            if (!quota.IsReserved)
            {
                return new(Status: null, quota);
            }
        }

        return new(await Terminal.PrintAsync(command), ExceededQuota: null);
    }

    /// <summary>Runs the last step of a submission. If it fails, the intent stays pending for the reminder.</summary>
    private async Task TrySettleAsync(QueuePrint command, Func<QueuePrint, Task> settle)
    {
        try
        {
            await settle(command);
            _pending = _pending.RemoveAll(other => other.Id == command.Id);
        }
        catch (Exception exception) when (exception is not OutOfMemoryException)
        {
            LogSettleFailed(exception, TerminalId);
        }
    }

    /// <summary>Completes or undoes a submission whose progress is unknown.</summary>
    private async Task RecoverAsync(QueuePrint command)
    {
        // A terminal forgets only jobs that have ended, and those need no reservation either.
        if (await Terminal.GetJobAsync(command.Id) is not { } job)
        {
            await ReleaseSheetsAsync(command);
            return;
        }

        await Task.WhenAll(command.Files.Select(file => BindUnlessSupersededAsync(file, job)));
    }

    /// <summary>Binds a file to a job, unless it is already bound to that job or to a newer one.</summary>
    private async Task BindUnlessSupersededAsync(QueuedFile file, PrintJobInfo job)
    {
        var current = await GrainFactory.GetPrintFileGrain(file.Pin).GetAsync();
        if (current is { Job: { } bound } && current.Id == file.File)
        {
            var boundJob = await GrainFactory.GetTerminalGrain(bound.Terminal).GetJobAsync(bound.Job);
            if (boundJob is not null && boundJob.QueuedAt >= job.QueuedAt)
            {
                return;
            }
        }

        await BindFileAsync(file, job.Id);
    }

    private Task BindFilesAsync(QueuePrint command) =>
        Task.WhenAll(command.Files.Select(file => BindFileAsync(file, command.Id)));

    private async Task BindFileAsync(QueuedFile file, Guid job)
    {
        var location = new PrintJobLocation(job, TerminalId);
        if (!await GrainFactory.GetPrintFileGrain(file.Pin).BindJobAsync(file.File, location))
        {
            // Deleting a file cancels its job, but this file was deleted before it was bound.
            await Terminal.CancelAsync(job);
        }
    }

    private Task ReleaseSheetsAsync(QueuePrint command)
    {
        var owners = command.Files.Where(file => file.Owner is not null).GroupBy(file => file.Owner!.Value);
        return Task.WhenAll(
            owners.Select(owner =>
                GrainFactory.GetPrintQuotaGrain(owner.Key).ReleaseAsync([.. owner.Select(file => file.Print)])
            )
        );
    }

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "Failed to complete or undo a print submission for terminal {Terminal}. It will be retried."
    )]
    private partial void LogSettleFailed(Exception exception, string terminal);
}
