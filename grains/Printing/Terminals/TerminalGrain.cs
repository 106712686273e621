namespace Actors.Printing;

/// <inheritdoc cref="ITerminalGrain"/>
internal sealed partial class TerminalGrain(
    [PersistentState("terminal")] IPersistentState<TerminalState> state,
    PrintLog facts,
    PrintingInstruments instruments,
    PrintFileList list,
    IOptions<PrintingOptions> options,
    TimeProvider time,
    ILogger<TerminalGrain> logger
) : Grain, ITerminalGrain
{
    private readonly PrintingOptions _options = options.Value;

    /// <summary>The current state. Read-only calls use this copy, so they never see a write in progress.</summary>
    private TerminalState _state = TerminalState.None;

    /// <summary>
    /// The terminal's state when the help desk's file list was last updated. Comparing it with the current state shows
    /// which jobs have changed since.
    /// </summary>
    private TerminalState _lastListedState = TerminalState.None;

    private string Id => this.GetId();

    public override Task OnActivateAsync(CancellationToken cancellationToken)
    {
        _state = state.RecordExists ? state.State.Normalize() : TerminalState.None;
        return Task.CompletedTask;
    }

    public Task<QueueStatus> PrintAsync(QueuePrint command) =>
        QueueAsync(new TerminalItem(command.Id, command.Files, Command: null), command.Token);

    public Task<QueueStatus> QueueCommandAsync(Guid id, TerminalCommand command) =>
        QueueAsync(new TerminalItem(id, Files: [], command), token: null);

    public Task<PrintJobInfo?> GetJobAsync(Guid job) =>
        Task.FromResult(_state.Find(job)?.ToJobInfo() ?? _state.Ended.FirstOrDefault(ended => ended.Id == job));

    public async Task<CancelStatus> CancelAsync(Guid job)
    {
        if (_state.Find(job) is not { } found)
        {
            return _state.Ended.FirstOrDefault(ended => ended.Id == job) switch
            {
                null => CancelStatus.Unknown,
                { Progress.State: PrintState.Cancelled } => CancelStatus.Cancelled,
                _ => CancelStatus.Taken,
            };
        }

        // It is too late to cancel once the terminal has the job. A legacy terminal never acknowledges a job, so if one
        // is connected, assume that it already has the job.
        if (
            found.IsTaken
            || found.IsPlain
            || !found.Fetched.IsEmpty
            || (IsConnected && !_connection!.Abilities.Acknowledges)
        )
        {
            return CancelStatus.Taken;
        }

        await ForceCancelAsync(job);
        return CancelStatus.Cancelled;
    }

    public async Task<bool> ForceCancelAsync(Guid job)
    {
        if (_state.Find(job) is not { } found)
        {
            await UpdateFileListAsync();
            return await GetJobAsync(job) is { Progress.State: PrintState.Cancelled };
        }

        await StoreAsync(
            _state.Finish(found with { Progress = found.Progress with { State = PrintState.Cancelled, Reason = null } })
        );
        if (IsConnected)
        {
            await _connection!.Observer.OnPushAsync(new CancelledPush(job));
        }

        return true;
    }

    public async Task RemoveAsync()
    {
        foreach (var item in _state.Items)
        {
            await ForceCancelAsync(item.Item.Id);
        }

        await StoreAsync(_state with { IsRemoved = true });
    }

    public async Task MarkSentAsync(Guid connection, ImmutableArray<Guid> items)
    {
        if (_connection?.Id == connection && _state.Items.Any(item => items.Contains(item.Item.Id)))
        {
            // Save the state now. Otherwise, a reboot command could be sent again when the terminal reconnects.
            await StoreAsync(_state.MarkSentInLegacyFormat(items));
        }
    }

    public async Task MarkFetchedAsync(string storedName)
    {
        var isAcknowledging = _connection?.Abilities.Acknowledges == true;
        if (_state.FindUnfetched(storedName) is not var (item, file) || (isAcknowledging && !item.IsPlain))
        {
            return;
        }

        await RecordPrintAsync(file);
        await StoreAsync(_state.MarkFetched(item, file));
    }

    public async Task<bool> AcknowledgeAsync(Guid connection, Guid item)
    {
        if (_connection?.Id != connection || _state.Find(item) is not { } found)
        {
            return false;
        }

        if (!found.IsTaken)
        {
            await StoreAsync(_state.Acknowledge(found, time.GetUtcNow()));
        }

        return true;
    }

    public async Task ReportProgressAsync(Guid connection, Guid item, PrintProgress progress)
    {
        if (_connection?.Id != connection || progress.State < PrintState.Printing)
        {
            return;
        }

        // The job may no longer be in the queue, for example if staff cancelled it. The report still updates the
        // printer's status.
        var reported = _state.WithPrinterStatus(progress, time.GetUtcNow());
        var hasPrinterChanged = reported.Printer?.Problem != _state.Printer?.Problem;
        if (_state.Find(item) is not { IsTaken: true } found)
        {
            if (hasPrinterChanged && _state.Contains(item))
            {
                await StoreAsync(reported);
            }

            return;
        }

        var next = found with { Progress = progress };
        if (progress.State is PrintState.Done)
        {
            foreach (var file in found.Item.Files)
            {
                await RecordPrintAsync(file);
            }
        }

        if (progress.State is PrintState.Done or PrintState.Failed)
        {
            await StoreAsync(reported.Finish(next));
        }
        else if (progress.State != found.Progress.State || hasPrinterChanged)
        {
            await StoreAsync(reported.Replace(next));
        }
        else
        {
            // Only the sheet counter changed. Keep it in memory to avoid a database write per sheet.
            _state = reported.Replace(next);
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
                _state.Items.Count(item => item.Item.Command is null)
            )
        );

    /// <summary>
    /// Queues a job or command, unless its ID is already known. If a QR token is given, checks that it is valid and
    /// then invalidates it.
    /// </summary>
    private async Task<QueueStatus> QueueAsync(TerminalItem item, string? token)
    {
        if (_state.Contains(item.Id))
        {
            return QueueStatus.Queued;
        }

        var now = time.GetUtcNow();
        var isAuthorized = token is null || _state.Tokens.Any(shown => shown.Text == token && shown.GoodUntil > now);
        if (_state.IsRemoved || !isAuthorized)
        {
            return QueueStatus.UnknownToken;
        }

        if (_state.Items.Length >= _options.MaxWaiting)
        {
            return QueueStatus.Full;
        }

        var next = _state.Add(item, now) with
        {
            Tokens = [.. _state.Tokens.Select(shown => shown.Text == token ? shown.Invalidate() : shown)],
        };
        if (IsConnected)
        {
            next = await WithNextQrTokenAsync(next);
        }

        await StoreStateAsync(next);
        if (item.Command is { } command)
        {
            LogCommand(Id, command);
        }
        else
        {
            LogQueued(Id, item.Files.Length);
        }

        await PushItemsAsync(GetDisplayedQrToken());
        await UpdateFileListAsync();
        return QueueStatus.Queued;
    }

    private async Task RecordPrintAsync(QueuedFile file)
    {
        await facts.AddAsync(
            new PrintLogEntry(file.Print, file.File, file.Owner, Id, time.GetUtcNow(), file.Sheets),
            CancellationToken.None
        );
        instruments.Sheets.Add(file.Sheets);
    }

    /// <summary>
    /// Saves the state. Then removes the quota reservations of finished prints and updates the help desk's file list.
    /// </summary>
    private async Task StoreAsync(TerminalState next)
    {
        await StoreStateAsync(next);
        await ReleaseReservationsAsync();
        await UpdateFileListAsync();
    }

    private async Task StoreStateAsync(TerminalState next)
    {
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

    private async Task ReleaseReservationsAsync()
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
            await list.SetProgressAsync(
                GetProgress(_state).Except(GetProgress(_lastListedState)),
                CancellationToken.None
            );
            _lastListedState = _state;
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
