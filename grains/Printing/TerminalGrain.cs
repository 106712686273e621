namespace Actors.Printing;

/// <inheritdoc cref="ITerminalGrain"/>
internal sealed partial class TerminalGrain(
    [PersistentState(TerminalState.Name)] IPersistentState<TerminalState> state,
    PrintLog printLog,
    PrintingInstruments instruments,
    PrintFileList fileList,
    TerminalIndex index,
    TerminalPrinterList printerList,
    IOptions<PrintingOptions> options,
    TimeProvider time,
    ILogger<TerminalGrain> logger
) : Grain, ITerminalGrain
{
    private readonly PrintingOptions _options = options.Value;

    /// <summary>The current state. Read-only calls use this copy, so they never see a write in progress.</summary>
    private TerminalState _state = TerminalState.Empty;

    /// <summary>
    /// The terminal's state when the help desk's file list was last updated. Comparing it with the current state shows
    /// which jobs have changed since.
    /// </summary>
    private TerminalState _stateAtLastFileListUpdate = TerminalState.Empty;

    private string Id => this.GetId();

    public override Task OnActivateAsync(CancellationToken cancellationToken)
    {
        _state = state.RecordExists ? state.State.WithInitializedArrays() : TerminalState.Empty;
        return Task.CompletedTask;
    }

    public Task<QueueStatus> QueueJobAsync(QueuePrintJob command) =>
        QueueAsync(new TerminalQueueItem(command.Id, command.Files, Command: null), command.Token);

    public Task<QueueStatus> QueueCommandAsync(Guid id, TerminalCommand command) =>
        QueueAsync(new TerminalQueueItem(id, Files: [], command), token: null);

    public Task<PrintJobInfo?> GetJobAsync(Guid job) =>
        Task.FromResult(
            _state.FindQueuedItem(job)?.ToJobInfo() ?? _state.Ended.FirstOrDefault(ended => ended.Id == job)
        );

    public async Task<CancelStatus> CancelJobAsync(Guid job)
    {
        if (_state.FindQueuedItem(job) is not { } found)
        {
            return _state.Ended.FirstOrDefault(ended => ended.Id == job) switch
            {
                null => CancelStatus.Unknown,
                { Progress.State: PrintState.Cancelled } => CancelStatus.Cancelled,
                _ => CancelStatus.Taken,
            };
        }

        // It is too late to cancel once the terminal has the job.
        if (found.IsTaken || MayBeAtPrintApiTerminal(found))
        {
            return CancelStatus.Taken;
        }

        await ForceCancelJobAsync(job);
        return CancelStatus.Cancelled;
    }

    public async Task<bool> ForceCancelJobAsync(Guid job)
    {
        if (_state.FindQueuedItem(job) is not { } found)
        {
            await UpdateFileListAsync();
            return await GetJobAsync(job) is { Progress.State: PrintState.Cancelled };
        }

        await SaveStateAndPropagateAsync(
            _state.FinishItem(
                found with
                {
                    Progress = found.Progress with { State = PrintState.Cancelled, Reason = null },
                }
            )
        );
        if (IsConnected)
        {
            await _connection!.Observer.OnPushAsync(new JobCancelledPush(job));
        }

        return true;
    }

    public async Task RemoveAsync()
    {
        foreach (var item in _state.Items)
        {
            await ForceCancelJobAsync(item.Item.Id);
        }

        await SaveStateAndPropagateAsync(_state with { IsRemoved = true });
        await printerList.DeleteAsync(Id, CancellationToken.None);
    }

    public Task CancelJobsOfAsync(ImmutableArray<long> members) =>
        CancelJobsAsync(job => job.Item.Files.Any(file => file.Owner is { } owner && members.Contains(owner)));

    public async Task CleanUpAsync(DateTimeOffset queuedBefore)
    {
        await CancelJobsAsync(job => job.QueuedAt < queuedBefore);
        if (IsConnected)
        {
            return;
        }

        var withoutSpare = _state.Spare is { } spare
            ? _state with
            {
                Tokens = [spare.Invalidate(), .. _state.Tokens],
                Spare = null,
            }
            : _state;
        var next = await ReleaseExpiredQrTokensAsync(withoutSpare);
        if (next.Tokens.Length < withoutSpare.Tokens.Length)
        {
            await SaveStateAndPropagateAsync(next);
        }
    }

    public async Task MarkSentInPrintApiFormatAsync(Guid connection, ImmutableArray<Guid> items)
    {
        if (_connection?.Id == connection && _state.Items.Any(item => items.Contains(item.Item.Id)))
        {
            // Save the state now. Otherwise, a reboot command could be sent again when the terminal reconnects.
            await SaveStateAndPropagateAsync(_state.MarkSentInPrintApiFormat(items));
        }
    }

    public async Task<bool> AcknowledgeAsync(Guid connection, Guid item)
    {
        await WithdrawExpiredFilesAsync();
        if (_connection?.Id != connection || _state.FindQueuedItem(item) is not { } found)
        {
            return false;
        }

        if (!found.IsTaken && found.IsOverdueBadge(time.GetUtcNow()))
        {
            await ForceCancelJobAsync(item);
            return false;
        }

        if (!found.IsTaken)
        {
            await SaveStateAndPropagateAsync(_state.Acknowledge(found, time.GetUtcNow()));
        }

        return true;
    }

    public async Task ReportProgressAsync(Guid connection, Guid item, PrintProgress progress)
    {
        if (HasOtherConnection(connection) || progress.State < PrintState.Printing)
        {
            return;
        }

        // The job may no longer be in the queue, for example if staff cancelled it. The report still updates the
        // printer's status.
        var reported = _state.WithPrinterStatus(progress, time.GetUtcNow());
        var hasPrinterChanged = reported.Printer?.Problem != _state.Printer?.Problem;
        if (_state.FindQueuedItem(item) is not { IsTaken: true } found)
        {
            if (hasPrinterChanged && _state.IsQueuedOrEnded(item))
            {
                await SaveStateAndPropagateAsync(reported);
            }

            return;
        }

        var next = found.WithProgress(progress);
        if (progress.State is PrintState.Done or PrintState.Failed)
        {
            // Charge before saving. After a crash in between, the terminal repeats its report, and the log ignores the
            // prints that it already has. Finishing the job releases its reservations, which refunds the other sheets.
            foreach (var file in next.GetPrintedFiles())
            {
                await AddToPrintLogAsync(file);
            }

            await SaveStateAndPropagateAsync(reported.FinishItem(next));
        }
        else if (progress.State != found.Progress.State || hasPrinterChanged)
        {
            await SaveStateAndPropagateAsync(reported.ReplaceItem(next));
        }
        else
        {
            // Only the sheet counter changed. Keep it in memory to avoid a database write per sheet.
            _state = reported.ReplaceItem(next);
        }
    }

    public Task<TerminalInfo> GetAsync() =>
        Task.FromResult(
            new TerminalInfo(
                Id,
                IsConnected,
                IsConnected ? time.GetUtcNow() : _state.SeenAt,
                _state.Items.Count(item => !item.IsTaken),
                [.. _state.GetJobs()],
                _state.Printer,
                _state.Items.Count(item => item.Item.Command is null),
                _state.Abilities
            )
        );

    /// <summary>
    /// Queues a job or command, unless its ID is already known. If a QR token is given, checks that it is valid and
    /// then invalidates it.
    /// </summary>
    private async Task<QueueStatus> QueueAsync(TerminalQueueItem item, string? token)
    {
        if (_state.IsQueuedOrEnded(item.Id))
        {
            return QueueStatus.Queued;
        }

        var now = time.GetUtcNow();
        var isAuthorized = token is null || _state.Tokens.Any(shown => shown.Text == token && shown.GoodUntil > now);
        if (_state.IsRemoved || !isAuthorized)
        {
            return QueueStatus.UnknownToken;
        }

        if (_state.Items.Length >= _options.MaxWaiting || (BadgeJob.IsBadge(item) && !HasRoomForBadge()))
        {
            return QueueStatus.Full;
        }

        var next = _state.Enqueue(item, now) with
        {
            Tokens = [.. _state.Tokens.Select(shown => shown.Text == token ? shown.Invalidate() : shown)],
        };

        // A badge must not replace the QR token that a visitor may be scanning.
        if (IsConnected && !BadgeJob.IsBadge(item))
        {
            next = await WithNextQrTokenAsync(next);
        }

        await SaveStateAsync(next);
        if (item.Command is { } command)
        {
            LogCommand(Id, command);
        }
        else
        {
            LogQueued(Id, item.Files.Length);
        }

        await PushPendingItemsAsync(GetDisplayedQrToken());
        await UpdateFileListAsync();
        return QueueStatus.Queued;
    }

    /// <summary>
    /// Badges get at most half of the queue. The dispatcher refills it at once, so a busy door would otherwise leave no
    /// room for members' documents and for commands.
    /// </summary>
    private bool HasRoomForBadge() => _state.Items.Count(item => BadgeJob.IsBadge(item.Item)) * 2 < _options.MaxWaiting;

    private async Task CancelJobsAsync(Func<StoredQueueItem, bool> shouldCancel)
    {
        foreach (var job in _state.Items.Where(item => item.Item.Command is null && shouldCancel(item)))
        {
            await ForceCancelJobAsync(job.Item.Id);
        }
    }

    private async Task AddToPrintLogAsync(QueuedFile file)
    {
        if (BadgeJob.IsBadge(file))
        {
            // Quotas, statistics and webhooks are about members' documents.
            return;
        }

        await printLog.AddAsync(
            new PrintLogEntry(file.Print, file.File, file.Owner, Id, time.GetUtcNow(), file.Sheets),
            CancellationToken.None
        );
        instruments.Sheets.Add(file.Sheets);
    }

    /// <summary>
    /// Saves the state. Then removes the quota reservations of finished prints and updates the lists of files and
    /// printers.
    /// </summary>
    private async Task SaveStateAndPropagateAsync(TerminalState next)
    {
        await SaveStateAsync(next);
        await ReleaseQuotaReservationsAsync();
        await UpdateFileListAsync();
        await UpdatePrinterListAsync();
    }

    private async Task SaveStateAsync(TerminalState next)
    {
        if (!state.RecordExists)
        {
            await index.AddAsync(Id, CancellationToken.None);
        }

        next = next.RemoveOldWithdrawn(time.GetUtcNow());
        await this.StoreAsync(state, next);
        if (instruments.Jobs.Enabled)
        {
            foreach (var (_, reached) in GetJobStates(next).Except(GetJobStates(_state)))
            {
                instruments.Jobs.Increment(reached.ToString());
            }
        }

        _state = next;

        static IEnumerable<(Guid, PrintState)> GetJobStates(TerminalState terminal) =>
            terminal.GetJobs().Select(job => (job.Id, job.Progress.State));
    }

    private async Task ReleaseQuotaReservationsAsync()
    {
        var releases = _state.Releases ?? [];
        foreach (var member in releases.GroupBy(release => release.Member))
        {
            try
            {
                await GrainFactory
                    .GetPrintQuotaGrain(member.Key)
                    .ReleaseAsync([.. member.Select(release => release.Print)]);

                // Update only the in-memory state. After a crash, the same reservations are released again, which is
                // harmless.
                _state = _state.RemovePendingReleases(member.Key);
            }
            catch (Exception exception) when (exception is not OutOfMemoryException)
            {
                // The next state change, such as a QR token rotation, tries again to remove the reservations.
                LogReleaseFailed(exception, Id);
            }
        }
    }

    private async Task UpdateFileListAsync()
    {
        try
        {
            await fileList.SetProgressAsync(
                GetProgress(_state).Except(GetProgress(_stateAtLastFileListUpdate)),
                CancellationToken.None
            );
            _stateAtLastFileListUpdate = _state;
        }
        catch (IOException exception)
        {
            // Do not fail the print. The next state change, such as a QR token rotation, retries the update.
            LogListUpdateFailed(exception, Id);
        }

        IEnumerable<FileProgress> GetProgress(TerminalState terminal) =>
            terminal.GetJobs().SelectMany(job => (job.FileIds ?? []).Select(file => FileProgress.From(file, Id, job)));
    }

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "Failed to write the job progress of terminal {Terminal} to the file list."
    )]
    private partial void LogListUpdateFailed(Exception exception, string terminal);

    [LoggerMessage(Level = LogLevel.Warning, Message = "Failed to release the sheets of a job at terminal {Terminal}.")]
    private partial void LogReleaseFailed(Exception exception, string terminal);

    [LoggerMessage(Level = LogLevel.Information, Message = "Queued a job of {Files} files for terminal {Terminal}.")]
    private partial void LogQueued(string terminal, int files);

    [LoggerMessage(Level = LogLevel.Information, Message = "Queued command {Command} for terminal {Terminal}.")]
    private partial void LogCommand(string terminal, TerminalCommand command);
}
