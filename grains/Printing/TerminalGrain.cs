namespace Actors.Printing;

/// <summary>Owns one print terminal: its connection, its valid QR tokens and its queue of jobs and commands.</summary>
/// <remarks>
/// A change to the queue is stored before the caller or the terminal learns of it, together with the sheets that it
/// frees. The quotas and the lists follow, and the next write retries them; the connection and a job's sheet counter
/// are only in memory. If a write fails or conflicts, the grain deactivates, and the next call starts from what is
/// stored.
/// </remarks>
internal sealed partial class TerminalGrain(
    [PersistentState(TerminalState.Name)] IPersistentState<TerminalState> state,
    QrTokenIssuer qrTokens,
    SheetAccounts sheets,
    TerminalListUpdater lists,
    PrintingInstruments instruments,
    IOptions<PrintingOptions> options,
    TimeProvider time,
    ILogger<TerminalGrain> logger
) : Grain, ITerminalGrain
{
    /// <summary>
    /// The state as last stored, plus the changes that a crash may lose. Those are assigned here directly, and stored
    /// with the next write.
    /// </summary>
    private TerminalState _terminal = TerminalState.Empty;

    private readonly TerminalLease _lease = new(time);
    private IGrainTimer? _rotationTimer;
    private IGrainTimer? _cleanupTimer;
    private IGrainTimer? _deadlineTimer;

    /// <summary>The interval at which jobs and commands are resent until the terminal confirms receipt.</summary>
    private static readonly TimeSpan s_redeliveryInterval = TimeSpan.FromSeconds(30);

    /// <summary>
    /// How long to wait before freeing expired QR tokens. When many terminals connect at once, the delay lets all of
    /// them get a QR token before any cleanup starts.
    /// </summary>
    private static readonly TimeSpan s_cleanupDelay = TimeSpan.FromSeconds(1);

    /// <summary>How often waiting jobs are checked. A delivery checks them too, so nothing late is ever printed.</summary>
    private static readonly TimeSpan s_deadlineInterval = TimeSpan.FromSeconds(15);

    private string Id => this.GetId();

    private bool HasWaitingJobs => _terminal.Items.Any(job => !job.ListWaitingFiles().IsEmpty);

    public override Task OnActivateAsync(CancellationToken cancellationToken)
    {
        _terminal = state.RecordExists ? state.State.WithInitializedArrays() : TerminalState.Empty;
        WatchDeadlines();

        // After a crash, the first answer must not call an overdue job waiting.
        return CheckDeadlinesAsync();
    }

    public Task<TerminalInfo> GetAsync() =>
        Task.FromResult(
            new TerminalInfo(
                Id,
                _lease.IsConnected,
                _lease.IsConnected ? time.GetUtcNow() : _terminal.SeenAt,
                _terminal.Items.Count(item => !item.IsTaken),
                [.. _terminal.GetJobs()],
                _terminal.Printer,
                _terminal.Items.Count(item => item.Item.Command is null),
                _terminal.Abilities
            )
            {
                UnlockId = _terminal.UnlockId,
            }
        );

    public async Task<ConnectOutcome> ConnectAsync(ConnectTerminal command, ITerminalObserver observer)
    {
        if (_lease.Active is { } other && other.Id != command.Connection)
        {
            if (command.IsRepeated && other.CompetingConnectionId is { } latest && latest != command.Connection)
            {
                // Only the latest competitor waits for the answer. Otherwise, they would restart each other's ping
                // forever.
                return new(ConnectStatus.Taken, Token: null);
            }

            if (!command.IsRepeated || other.CompetingConnectionId is null)
            {
                other.CompetingConnectionId = command.Connection;
                other.HasAnsweredPing = false;
                await other.Observer.OnPushAsync(new PingRequestPush());
                return new(ConnectStatus.Asked, Token: null);
            }

            if (other.HasAnsweredPing)
            {
                return new(ConnectStatus.Taken, Token: null);
            }

            LogReplaced(Id);
            await other.Observer.OnPushAsync(new ConnectionReplacedPush());
        }

        await CancelOverdueJobsAsync(isOffline: !_lease.IsConnected);
        var next = await WithNextQrTokenAsync(_terminal.Connect(command.Abilities, time.GetUtcNow()));
        await StoreAndPropagateAsync(next);

        SetConnection(command.Connection, observer, command.Abilities);
        await PushPendingItemsAsync();
        return new(ConnectStatus.Connected, _terminal.GetDisplayedToken());
    }

    public async Task<bool> RenewConnectionAsync(RenewTerminalConnection command, ITerminalObserver observer)
    {
        if (_lease.Active is { } active)
        {
            if (active.Id != command.Connection)
            {
                return false;
            }

            active.RenewedAt = time.GetUtcNow();
        }
        else
        {
            // This activation does not know the connection: the grain was reactivated, or the lease ran out. Register
            // the connection again.
            SetConnection(command.Connection, observer, command.Abilities);
            if (_terminal.GetDisplayedToken() is not { } token || token.ShownUntil <= time.GetUtcNow())
            {
                await RotateQrTokenAsync();
            }
        }

        if (time.GetUtcNow() - _lease.Connection!.ItemsSentAt >= s_redeliveryInterval)
        {
            await PushPendingItemsAsync();
        }

        return true;
    }

    public Task MarkPingAnsweredAsync(Guid connection)
    {
        if (_lease.Connection?.Id == connection)
        {
            _lease.Connection.HasAnsweredPing = true;
        }

        return Task.CompletedTask;
    }

    public async Task SetAbilitiesAsync(Guid connection, TerminalAbilities abilities)
    {
        if (_lease.Connection?.Id == connection)
        {
            _lease.Connection.Abilities = abilities;
            await PushPendingItemsAsync();
        }
    }

    public async Task DisconnectAsync(Guid connection)
    {
        if (_lease.Connection?.Id == connection)
        {
            _lease.Connection = null;
            StopTimers();
            var now = time.GetUtcNow();
            await StoreAndPropagateAsync(_terminal.Disconnect(now) with { SeenAt = now });
        }
    }

    public async Task<bool> ExchangeQrTokenForClaimAsync(string token, string claim, TimeSpan lifetime)
    {
        var now = time.GetUtcNow();
        if (_terminal.FindValidToken(token, now) is not { IsClaim: false })
        {
            // If this call is a retry, the first attempt has already consumed the QR token and stored the claim.
            return _terminal.FindValidToken(claim, now) is not null;
        }

        await GrainFactory.GetQrTokenGrain(claim).ReserveAsync(Id, now + lifetime);
        var next = _terminal.ExchangeToken(token, new StoredQrToken(claim, now, now + lifetime, IsClaim: true), now);
        await StoreAndPropagateAsync(_lease.IsConnected ? await WithNextQrTokenAsync(next) : next);

        await PushQrTokenAsync();
        return true;
    }

    public Task<QueueStatus?> CheckJobAsync(QueuePrintJob command) =>
        Task.FromResult(Check(new TerminalQueueItem(command.Id, command.Files, Command: null), command.Token));

    public Task<QueueStatus> QueueJobAsync(QueuePrintJob command) =>
        EnqueueAsync(new TerminalQueueItem(command.Id, command.Files, Command: null), command.Token);

    public Task<QueueStatus> QueueCommandAsync(Guid id, TerminalCommand command) =>
        EnqueueAsync(new TerminalQueueItem(id, Files: [], command), token: null);

    public Task<PrintJobInfo?> GetJobAsync(Guid job) =>
        Task.FromResult(_terminal.FindQueuedItem(job)?.ToJobInfo() ?? _terminal.FindEndedJob(job));

    public async Task<CancelStatus> CancelJobAsync(Guid job)
    {
        if (_terminal.FindQueuedItem(job) is not { } found)
        {
            return TerminalQueueRules.GetCancelStatus(_terminal.FindEndedJob(job));
        }

        if (found.HasBegun())
        {
            return CancelStatus.Taken;
        }

        await CancelAsync(found);
        return CancelStatus.Cancelled;
    }

    public Task CancelReplacedJobsAsync(Guid file, Guid? job) =>
        CancelJobsAsync(
            item =>
                (job is null || item.Item.Id == job) && item.ListWaitingFiles().Any(waiting => waiting.File == file),
            CancelReasons.Replaced
        );

    public async Task<string> ExpectDownloadAsync(string storedName)
    {
        await StoreAsync(_terminal with { ExpectedDownload = WithdrawnFile.HashName(storedName) });
        return _terminal.GetDownloadName(storedName, print: Guid.Empty);
    }

    public Task<bool> IsExpectingDownloadAsync(string storedName) =>
        Task.FromResult(_terminal.ExpectedDownload == WithdrawnFile.HashName(storedName));

    public async Task<bool> ForceCancelJobAsync(Guid job)
    {
        if (_terminal.FindQueuedItem(job) is not { } found)
        {
            await lists.UpdateFilesAsync(Id, _terminal);
            return _terminal.FindEndedJob(job) is { Progress.State: PrintState.Cancelled };
        }

        await CancelAsync(found);
        return true;
    }

    public Task CancelJobsOfAsync(ImmutableArray<long> members) =>
        CancelJobsAsync(job => job.Item.Files.Any(file => file.Owner is { } owner && members.Contains(owner)));

    public Task WithdrawFileAsync(Guid file) => WithdrawFilesAsync([file]);

    public async Task MarkSentInPrintApiFormatAsync(Guid connection, ImmutableArray<Guid> items)
    {
        if (_lease.Connection?.Id == connection && _terminal.Items.Any(item => items.Contains(item.Item.Id)))
        {
            // Store it now. Otherwise, a reboot command could be sent again when the terminal reconnects.
            await StoreAndPropagateAsync(_terminal.MarkSentInPrintApiFormat(items));
        }
    }

    public async Task<bool> AcknowledgeAsync(Guid connection, Guid item)
    {
        await CancelOverdueJobsAsync();
        if (_lease.Connection?.Id != connection || _terminal.FindQueuedItem(item) is not { } found)
        {
            return false;
        }

        if (found.IsTaken)
        {
            return true;
        }

        await StoreAndPropagateAsync(_terminal.Acknowledge(found, time.GetUtcNow()));
        return true;
    }

    public async Task<bool> TryMarkFileDownloadedAsync(string storedName)
    {
        await CancelOverdueJobsAsync();
        if (_terminal.FindJobAwaitingDownload(storedName) is not var (item, file))
        {
            if (_terminal.IsWithdrawn(storedName))
            {
                return false;
            }

            if (_terminal.ExpectedDownload is not null)
            {
                await StoreAsync(_terminal with { ExpectedDownload = null });
            }

            return true;
        }

        var isAcknowledging = _lease.Connection?.Abilities.Acknowledges == true;
        if (!isAcknowledging || item.IsPlain)
        {
            await sheets.ChargeAsync(Id, [file], time.GetUtcNow());
            await StoreAndPropagateAsync(_terminal.MarkFileDownloaded(item, file));
        }

        return true;
    }

    public async Task ReportProgressAsync(Guid connection, Guid item, PrintProgress progress)
    {
        if (_lease.HasOtherConnection(connection) || progress.State < PrintState.Printing)
        {
            return;
        }

        // The job may no longer be in the queue, for example if staff cancelled it. The report still updates the
        // printer's status.
        var reported = _terminal.WithPrinterStatus(progress, time.GetUtcNow());
        var hasPrinterChanged = reported.Printer?.Problem != _terminal.Printer?.Problem;
        if (_terminal.FindQueuedItem(item) is not { IsTaken: true } found)
        {
            if (hasPrinterChanged && _terminal.IsQueuedOrEnded(item))
            {
                await StoreAndPropagateAsync(reported);
            }

            return;
        }

        var job = found.WithProgress(progress);
        if (progress.State is PrintState.Done or PrintState.Failed)
        {
            // Charge before storing. After a crash in between, the terminal repeats its report, and the log ignores the
            // prints that it already has. Finishing the job releases its reservations, which refunds the other sheets.
            await sheets.ChargeAsync(Id, job.GetPrintedFiles(), found.TakenAt!.Value);
            await StoreAndPropagateAsync(reported.FinishItem(job));
        }
        else if (progress.State != found.Progress.State || job.HasBegun() != found.HasBegun() || hasPrinterChanged)
        {
            await StoreAndPropagateAsync(reported.ReplaceItem(job));

            // A job that stops before its first sheet is waiting again, and its visitor may have left already.
            await CancelOverdueJobsAsync();
        }
        else
        {
            // Only the sheet counter changed. Keep it in memory to avoid a database write per sheet.
            _terminal = reported.ReplaceItem(job);
        }
    }

    public async Task ReportPrinterAsync(Guid connection, PrinterReport report)
    {
        var next = _terminal.WithPrinterReport(report, time.GetUtcNow());
        if (!_lease.HasOtherConnection(connection) && next != _terminal)
        {
            await StoreAndPropagateAsync(next);
        }
    }

    public async Task CleanUpAsync(DateTimeOffset queuedBefore)
    {
        // A terminal that never returns would otherwise hold its members' sheets for as long as the files are kept.
        var withoutUnreported = _terminal.FinishUnreportedJobs(_lease.IsConnected, time.GetUtcNow());
        if (withoutUnreported.Items.Length < _terminal.Items.Length)
        {
            await StoreAndPropagateAsync(withoutUnreported);
        }

        await CheckDeadlinesAsync();
        await CancelJobsAsync(job => job.QueuedAt < queuedBefore);
        if (_lease.IsConnected)
        {
            return;
        }

        var withoutSpare = _terminal.InvalidateSpareToken();
        var next = await qrTokens.ReleaseExpiredAsync(Id, withoutSpare);
        if (next.Tokens.Length < withoutSpare.Tokens.Length)
        {
            await StoreAndPropagateAsync(next);
        }
    }

    public Task UnlockAsync(Guid id) => StoreAsync(_terminal with { UnlockId = id });

    public async Task RemoveAsync()
    {
        foreach (var item in _terminal.Items)
        {
            await CancelAsync(item);
        }

        await StoreAndPropagateAsync(_terminal with { IsRemoved = true });
        await lists.RemovePrinterAsync(Id);
    }

    private async Task StoreAsync(TerminalState next)
    {
        if (!state.RecordExists)
        {
            await lists.AddTerminalAsync(Id);
        }

        next = next.RemoveOldWithdrawn(time.GetUtcNow());
        await this.StoreAsync(state, next);
        if (instruments.Jobs.Enabled)
        {
            foreach (var reached in next.ListJobStatesReachedSince(_terminal))
            {
                instruments.Jobs.Increment(reached.ToString());
            }
        }

        _terminal = next;
        WatchDeadlines();
    }

    /// <summary>Stores the state, releases the reserved sheets of finished prints, and updates the lists.</summary>
    private async Task StoreAndPropagateAsync(TerminalState next)
    {
        await StoreAsync(next);

        // After a crash, the same reservations are released again, which is harmless.
        foreach (var member in await sheets.ReleaseAsync(Id, _terminal.Releases ?? []))
        {
            _terminal = _terminal.RemovePendingReleases(member);
        }

        await lists.UpdateFilesAsync(Id, _terminal);
        await lists.UpdatePrinterAsync(Id, _terminal);
    }

    private void SetConnection(Guid connection, ITerminalObserver observer, TerminalAbilities abilities)
    {
        _lease.Connection = new TerminalConnection(connection, observer)
        {
            Abilities = abilities,
            RenewedAt = time.GetUtcNow(),
        };
        StopTimers();

        // After a reactivation, the QR token on the screen has only the rest of its time.
        var rest = _terminal.GetDisplayedToken()?.ShownUntil - time.GetUtcNow();
        var dueTime = rest > TimeSpan.Zero ? rest.Value : qrTokens.DisplayDuration;
        _rotationTimer = this.RegisterGrainTimer(RotateQrTokenAsync, dueTime, qrTokens.DisplayDuration);
        ScheduleQrTokenCleanup();
    }

    private void StopTimers()
    {
        _rotationTimer?.Dispose();
        _cleanupTimer?.Dispose();
        _rotationTimer = null;
        _cleanupTimer = null;
    }

    private QueueStatus? Check(TerminalQueueItem item, string? token) =>
        _terminal.IsQueuedOrEnded(item.Id)
            ? QueueStatus.Queued
            : TerminalQueueRules.Reject(_terminal, item, token, options.Value.MaxWaiting, time.GetUtcNow());

    /// <param name="token">The QR token that the user scanned, which the job uses up, or null.</param>
    private async Task<QueueStatus> EnqueueAsync(TerminalQueueItem item, string? token)
    {
        if (Check(item, token) is { } answer)
        {
            return answer;
        }

        // A badge must not replace the QR token that a visitor may be scanning.
        var next = _terminal.Enqueue(item, time.GetUtcNow()).InvalidateToken(token);
        await StoreAsync(_lease.IsConnected && !BadgeJob.IsBadge(item) ? await WithNextQrTokenAsync(next) : next);

        if (item.Command is { } command)
        {
            LogCommand(Id, command);
        }
        else
        {
            LogQueued(Id, item.Files.Length);
        }

        await PushPendingItemsAsync(_terminal.GetDisplayedToken());
        await lists.UpdateFilesAsync(Id, _terminal);
        return QueueStatus.Queued;
    }

    private async Task PushPendingItemsAsync(QrToken? token = null)
    {
        await CancelOverdueJobsAsync();
        var now = time.GetUtcNow();
        if (
            _lease.Active is { } connection
            && TerminalQueueRules.ListItemsToDeliver(_terminal, connection.Abilities, now) is { IsEmpty: false } items
        )
        {
            connection.ItemsSentAt = now;
            await connection.Observer.OnPushAsync(new PendingItemsPush(items, token));
        }
    }

    private async Task CancelAsync(StoredQueueItem job, string? reason = null)
    {
        await StoreAndPropagateAsync(_terminal.Cancel(job, reason, time.GetUtcNow()));
        if (_lease.Connection is { } connection)
        {
            await connection.Observer.OnPushAsync(new JobCancelledPush(job.Item.Id));
        }
    }

    private async Task CancelJobsAsync(Func<StoredQueueItem, bool> shouldCancel, string? reason = null)
    {
        foreach (var job in _terminal.Items.Where(item => item.Item.Command is null && shouldCancel(item)))
        {
            await CancelAsync(job, reason);
        }
    }

    /// <summary>
    /// Cancels the waiting jobs that have one of these files. If a print-api terminal may already be printing a job,
    /// only these files are removed from it, so that the others are still charged when they are downloaded.
    /// </summary>
    private async Task WithdrawFilesAsync(List<Guid> files)
    {
        foreach (var job in _terminal.Items.Where(item => !item.IsTaken))
        {
            var withdrawn = job.WithoutFetchedFiles.Files.RemoveAll(file => !files.Contains(file.File));
            if (withdrawn.IsEmpty)
            {
                continue;
            }

            if (_lease.MayBeAtPrintApiTerminal(job) && withdrawn.Length < job.Item.Files.Length)
            {
                await StoreAndPropagateAsync(
                    _terminal.AddWithdrawn(withdrawn, time.GetUtcNow()).RemoveFiles(job, withdrawn)
                );
            }
            else
            {
                await CancelAsync(job);
            }
        }
    }

    /// <summary>Cancels the jobs whose senders have left, and withdraws expired files, which are deleted only hourly.</summary>
    private async Task CancelOverdueJobsAsync(bool isOffline = false)
    {
        var now = time.GetUtcNow();
        DateTimeOffset? offlineSince = isOffline ? _terminal.SeenAt ?? DateTimeOffset.MinValue : null;
        foreach (var job in _terminal.Items)
        {
            if (TerminalQueueRules.FindOverdueReason(job, offlineSince, now) is { } reason)
            {
                await CancelAsync(job, reason);
            }
        }

        await WithdrawFilesAsync(TerminalQueueRules.ListExpiredFiles(_terminal, now));
    }

    /// <remarks>After a crash, the next call restarts the timer, at the latest that of the hourly clean-up.</remarks>
    private void WatchDeadlines()
    {
        if (_deadlineTimer is null && HasWaitingJobs)
        {
            _deadlineTimer = this.RegisterGrainTimer(
                CheckDeadlinesAsync,
                new GrainTimerCreationOptions(s_deadlineInterval, s_deadlineInterval) { KeepAlive = true }
            );
        }
    }

    private async Task CheckDeadlinesAsync()
    {
        // A lease that has run out may still be renewed, which would prove that the terminal was never offline.
        await CancelOverdueJobsAsync(isOffline: _lease.Connection is null);
        if (!HasWaitingJobs)
        {
            _deadlineTimer?.Dispose();
            _deadlineTimer = null;
        }
    }

    private async Task RotateQrTokenAsync()
    {
        if (_lease.Active is not { } connection)
        {
            StopTimers();
            return;
        }

        await StoreAndPropagateAsync(await WithNextQrTokenAsync(_terminal with { SeenAt = connection.RenewedAt }));
        await PushQrTokenAsync();
    }

    /// <summary>Returns the state with a new QR token to display, and gives that token its full time.</summary>
    private async Task<TerminalState> WithNextQrTokenAsync(TerminalState before)
    {
        var next = await qrTokens.WithNextAsync(Id, before);
        if (_rotationTimer is not null)
        {
            _rotationTimer.Change(qrTokens.DisplayDuration, qrTokens.DisplayDuration);
            ScheduleQrTokenCleanup();
        }

        return next;
    }

    private async Task PushQrTokenAsync()
    {
        if (_lease.Active is { } connection && _terminal.GetDisplayedToken() is { } token)
        {
            await connection.Observer.OnPushAsync(new QrTokenPush(token));
        }
    }

    /// <remarks>Restarting a running timer could postpone the cleanup forever on a busy terminal.</remarks>
    private void ScheduleQrTokenCleanup() =>
        _cleanupTimer ??= this.RegisterGrainTimer(CleanUpQrTokensAsync, s_cleanupDelay, Timeout.InfiniteTimeSpan);

    /// <summary>
    /// Frees used and expired QR tokens, and reserves the next QR token to display. Runs on a timer, so that no request
    /// waits for this work.
    /// </summary>
    private async Task CleanUpQrTokensAsync()
    {
        _cleanupTimer?.Dispose();
        _cleanupTimer = null;

        // After a crash, an expired QR token is freed again, or the spare QR token expires unused. Both are harmless.
        _terminal = await qrTokens.ReleaseExpiredAsync(Id, _terminal);
        if (_terminal.Spare is null && _lease.IsConnected)
        {
            _terminal = _terminal with { Spare = await qrTokens.ReserveSpareAsync(Id, _terminal) };
        }
    }

    [LoggerMessage(
        Level = LogLevel.Information,
        Message = "Terminal {Terminal} did not respond on its old connection, which was replaced by a new one."
    )]
    private partial void LogReplaced(string terminal);

    [LoggerMessage(Level = LogLevel.Information, Message = "Queued a job of {Files} files for terminal {Terminal}.")]
    private partial void LogQueued(string terminal, int files);

    [LoggerMessage(Level = LogLevel.Information, Message = "Queued command {Command} for terminal {Terminal}.")]
    private partial void LogCommand(string terminal, TerminalCommand command);
}
