namespace Actors.Printing;

/// <inheritdoc cref="IPrintSubmissionGrain"/>
/// <remarks>
/// An interrupted submission is completed if its job is already in the terminal's queue, and undone otherwise. This
/// code cannot be in <see cref="TerminalGrain"/>: it calls file grains, and file grains call the terminal grain, which
/// could deadlock.
/// </remarks>
internal sealed partial class PrintSubmissionGrain(
    [PersistentState("print-submission")] IPersistentState<PrintSubmissionState> state,
    ILogger<PrintSubmissionGrain> logger
) : Grain, IPrintSubmissionGrain, IRemindable
{
    private const string RecoveryReminder = "recovery";

    /// <summary>
    /// The maximum number of unfinished submissions to remember. Beyond that, the oldest is forgotten, and its quota
    /// reservations eventually expire.
    /// </summary>
    private const int MaxPendingSubmissions = 50;

    private static readonly TimeSpan s_recoveryInterval = TimeSpan.FromMinutes(1);

    /// <summary>
    /// The submissions that have not yet been completed or undone. A finished submission is removed in memory at once,
    /// and from storage with the next write. After a crash it may be recovered again, which is harmless.
    /// </summary>
    private ImmutableArray<QueuePrintJob> _pendingSubmissions = [];

    private bool _isReminderRegistered;

    private string TerminalId => this.GetId();

    private ITerminalGrain Terminal => GrainFactory.GetTerminalGrain(TerminalId);

    public override Task OnActivateAsync(CancellationToken cancellationToken)
    {
        _pendingSubmissions = state.State.Pending.IsDefault ? [] : state.State.Pending;
        return Task.CompletedTask;
    }

    public async Task<PrintSubmissionOutcome> SubmitAsync(QueuePrintJob command)
    {
        var known = await Terminal.CheckJobAsync(command);
        if (known is QueueStatus.Queued)
        {
            // This is a retry of a job that was already queued. Do not reserve its sheets again: if the job has ended,
            // nothing would remove the new reservation.
            await TryFinishSubmissionAsync(command, RecoverAsync);
            return new(QueueStatus.Queued, ExceededQuota: null);
        }

        if (known is { } rejection)
        {
            return new(rejection, ExceededQuota: null);
        }

        // Cancel first, so that no crash leaves two jobs for one wish, and the sheets of the old job are free again.
        await Task.WhenAll(
            command.Files.Select(file => GrainFactory.GetPrintFileGrain(file.Pin).CancelReplacedJobsAsync(file.File))
        );
        await StorePendingSubmissionAsync(command);
        PrintSubmissionOutcome outcome;
        try
        {
            outcome = await ReserveAndQueueAsync(command);
        }
        catch
        {
            await TryFinishSubmissionAsync(command, RecoverAsync);
            throw;
        }

        if (outcome.Status is QueueStatus.Queued)
        {
            await TryFinishSubmissionAsync(command, RecordJobOnFilesAsync);
        }
        else
        {
            await TryFinishSubmissionAsync(command, ReleaseReservationsAsync);
        }

        return outcome;
    }

    public async Task ForgetMembersAsync(ImmutableArray<long> members)
    {
        // Check the stored state, which still has the submissions that finished since the last write.
        if (state.State.Pending.IsDefault || !state.State.Pending.Any(HasFileOfMember))
        {
            return;
        }

        foreach (var command in _pendingSubmissions.Where(HasFileOfMember))
        {
            await TryFinishSubmissionAsync(command, RecoverAsync);
        }

        var next = _pendingSubmissions.RemoveAll(HasFileOfMember);
        await this.StoreAsync(state, new PrintSubmissionState { Pending = next });
        _pendingSubmissions = next;

        bool HasFileOfMember(QueuePrintJob job) =>
            job.Files.Any(file => file.Owner is { } owner && members.Contains(owner));
    }

    public async Task ReceiveReminder(string reminderName, TickStatus status)
    {
        foreach (var command in _pendingSubmissions)
        {
            await TryFinishSubmissionAsync(command, RecoverAsync);
        }

        if (!_pendingSubmissions.IsEmpty)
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

    private async Task StorePendingSubmissionAsync(QueuePrintJob command)
    {
        // Register the reminder first. Otherwise a crash could leave a saved submission with no reminder to recover it.
        if (!_isReminderRegistered)
        {
            await this.RegisterOrUpdateReminder(RecoveryReminder, s_recoveryInterval, s_recoveryInterval);
            _isReminderRegistered = true;
        }

        var others = _pendingSubmissions.Where(other => other.Id != command.Id).TakeLast(MaxPendingSubmissions - 1);
        ImmutableArray<QueuePrintJob> next = [.. others, command];
        await this.StoreAsync(state, new PrintSubmissionState { Pending = next });
        _pendingSubmissions = next;
    }

    private async Task<PrintSubmissionOutcome> ReserveAndQueueAsync(QueuePrintJob command)
    {
        foreach (var owner in command.Files.Where(file => file.Owner is not null).GroupBy(file => file.Owner!.Value))
        {
            var prints = owner.Select(file => new SheetReservation(file.Print, file.Sheets, File: file.File));
            var quota = await GrainFactory.GetPrintQuotaGrain(owner.Key).ReserveAsync([.. prints]);
            if (!quota.IsReserved)
            {
                return new(Status: null, quota);
            }
        }

        return new(await Terminal.QueueJobAsync(command), ExceededQuota: null);
    }

    /// <summary>
    /// Runs the step that completes or undoes a submission. If the step fails, the submission stays pending, and the
    /// reminder retries it.
    /// </summary>
    private async Task TryFinishSubmissionAsync(QueuePrintJob command, Func<QueuePrintJob, Task> completeOrUndo)
    {
        try
        {
            await completeOrUndo(command);
            _pendingSubmissions = _pendingSubmissions.RemoveAll(other => other.Id == command.Id);
        }
        catch (Exception exception) when (exception is not OutOfMemoryException)
        {
            LogSettleFailed(exception, TerminalId);
        }
    }

    /// <summary>Completes an interrupted submission if its job was queued, and undoes it otherwise.</summary>
    private async Task RecoverAsync(QueuePrintJob command)
    {
        // If the terminal grain does not know the job, the job was never queued or ended long ago. In both cases, its
        // quota reservations can be removed.
        if (await Terminal.GetJobAsync(command.Id) is not { } job)
        {
            await ReleaseReservationsAsync(command);
            return;
        }

        await Task.WhenAll(command.Files.Select(file => RecordJobUnlessFileHasNewerAsync(file, job)));
    }

    /// <summary>
    /// Records a job as a file's latest job. If the file was printed again while it did not know of this job, cancels
    /// the job instead, unless it has begun.
    /// </summary>
    private async Task RecordJobUnlessFileHasNewerAsync(QueuedFile file, PrintJobInfo job)
    {
        var current = await GrainFactory.GetPrintFileGrain(file.Pin).GetAsync();
        if (current?.Id == file.File)
        {
            if (current.Job?.Job == job.Id)
            {
                return;
            }

            var boundJob = current.Job is { } bound
                ? await GrainFactory.GetTerminalGrain(bound.Terminal).GetJobAsync(bound.Job)
                : null;
            if (boundJob?.QueuedAt >= job.QueuedAt || current.TakenAt > job.QueuedAt)
            {
                await Terminal.CancelReplacedJobsAsync(file.File, job.Id);
                return;
            }
        }

        await RecordJobOnFileAsync(file, job.Id);
    }

    private Task RecordJobOnFilesAsync(QueuePrintJob command) =>
        Task.WhenAll(command.Files.Select(file => RecordJobOnFileAsync(file, command.Id)));

    private async Task RecordJobOnFileAsync(QueuedFile file, Guid job)
    {
        var location = new PrintJobLocation(job, TerminalId);
        if (!await GrainFactory.GetPrintFileGrain(file.Pin).RecordJobAsync(file.File, location))
        {
            // The file was deleted in the meantime. Deleting a file normally cancels its job, but the file did not know
            // this job yet. Cancel it now.
            await GrainFactory.GetTerminalGrain(TerminalId).WithdrawFileAsync(file.File);
        }
    }

    private Task ReleaseReservationsAsync(QueuePrintJob command)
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
