namespace Actors.Printing;

/// <summary>Owns one print terminal: its connection, its valid QR tokens and its queue of jobs and commands.</summary>
/// <remarks>
/// A change to the queue is stored before the caller or the terminal learns of it. <see cref="TerminalPrints"/> applies
/// it to the records of the prints, which also keep each sheet that is reported. The connection is only in memory. If a
/// write of the queue fails or conflicts, the grain deactivates, and the next call starts from what is stored.
/// </remarks>
internal sealed partial class TerminalGrain(
    [PersistentState(TerminalState.Name)] IPersistentState<TerminalState> state,
    QrTokenIssuer qrTokens,
    TerminalPrints prints,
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
    private IGrainTimer? _deliveryTimer;

    /// <summary>The interval at which jobs and commands are resent until the terminal confirms receipt.</summary>
    private static readonly TimeSpan s_redeliveryInterval = TimeSpan.FromSeconds(30);

    /// <summary>
    /// How long to wait before freeing expired QR tokens. When many terminals connect at once, the delay lets all of
    /// them get a QR token before any cleanup starts.
    /// </summary>
    private static readonly TimeSpan s_cleanupDelay = TimeSpan.FromSeconds(1);

    private string Id => this.GetId();

    private IEnumerable<StoredQueueItem> BegunJobs =>
        _terminal.Items.Where(job => job is { IsTaken: true, HasPrints: true });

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
                _terminal.Items.Count(item => item is { IsTaken: false, IsLookup: false }),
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
        await RecordInterruptionAsync();
        var next = await WithNextQrTokenAsync(_terminal.Connect(command.Abilities, time.GetUtcNow()));
        await StoreAndPropagateAsync(next);

        SetConnection(command.Connection, observer, command.Abilities);
        foreach (var job in _terminal.ListUnconfirmedCancellations())
        {
            await PushCancellationAsync(job);
        }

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
            foreach (var job in BegunJobs)
            {
                await prints.ReportAsync(Id, job.Item.Id, job.Progress);
            }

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
            await StoreAndPropagateAsync(_terminal.Disconnect() with { SeenAt = now });
            await RecordInterruptionAsync();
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

    public Task<QueueStatus?> CheckJobAsync(QueuePrintJob command) => Task.FromResult(Check(command));

    public async Task<PrintSubmissionOutcome> QueueJobAsync(QueuePrintJob command)
    {
        await CancelOverdueJobsAsync();
        if (_terminal.FindSameLookup(command) is { } same)
        {
            return new(QueueStatus.Queued, DownloadName: same.Item.Files[0].StoredName);
        }

        if (Check(command) is { } answer)
        {
            return new(answer);
        }

        foreach (var file in command.Files)
        {
            await CancelReplacedJobsAsync(file.File);
        }

        if (command.IsLookup && TerminalQueueRules.FindLookupToDrop(_terminal, options.Value.MaxWaiting) is { } oldest)
        {
            await CancelAsync(oldest, CancelReasons.NotDownloaded);
        }

        // Only a terminal with stored state is in the index, by which the hourly clean-up finds stray records.
        if (!state.RecordExists)
        {
            await StoreAsync(_terminal);
        }

        await MatchRecordsIfStrayAsync();
        _mayHaveStrayRecords = true;
        WatchDeadlines();
        if (await prints.AddAsync(Id, command) is { } refusal)
        {
            // The job may also have files of an owner who had enough sheets.
            await MatchRecordsAsync(CancelReasons.OverLimit);
            return new(Status: null, refusal);
        }

        var item = new TerminalQueueItem(command.Id, command.Files, Command: null);
        var next = _terminal.Enqueue(item, command.IsLookup, time.GetUtcNow()).InvalidateToken(command.Token);

        // A badge or a lookup must not replace the QR token that a visitor may be scanning.
        var rotates = _lease.IsConnected && !BadgeJob.IsBadge(item) && !command.IsLookup;
        await StoreAsync(rotates ? await WithNextQrTokenAsync(next) : next);
        _mayHaveStrayRecords = false;
        LogQueued(Id, item.Files.Length);

        var downloadName = command.IsLookup ? _terminal.Items[^1].Item.Files[0].StoredName : null;
        await DeliverAsync(command.IsLookup ? null : _terminal.GetDisplayedToken());
        return new(QueueStatus.Queued, DownloadName: downloadName);
    }

    public async Task<QueueStatus> QueueCommandAsync(Guid id, TerminalCommand command)
    {
        var item = new TerminalQueueItem(id, Files: [], command);
        if (Check(item, token: null) is { } answer)
        {
            return answer;
        }

        var next = _terminal.Enqueue(item, isLookup: false, time.GetUtcNow());
        await StoreAsync(_lease.IsConnected ? await WithNextQrTokenAsync(next) : next);
        LogCommand(Id, command);
        await PushPendingItemsAsync(_terminal.GetDisplayedToken());
        return QueueStatus.Queued;
    }

    public Task<PrintJobInfo?> GetJobAsync(Guid job) =>
        Task.FromResult(_terminal.FindQueuedItem(job)?.ToJobInfo() ?? _terminal.FindEndedJob(job));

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

        if (found.HasPrints)
        {
            await prints.BeginAsync(Id, item);
        }

        await StoreAndPropagateAsync(_terminal.Acknowledge(found, time.GetUtcNow()));
        return true;
    }

    public async Task<bool> TryContinueDownloadAsync(string storedName)
    {
        await CancelOverdueJobsAsync();
        _terminal = _terminal with { BusyAt = time.GetUtcNow() };
        return _terminal.MayDownload(storedName);
    }

    public async Task<bool> TryMarkFileDownloadedAsync(string storedName)
    {
        await CancelOverdueJobsAsync();
        if (_terminal.FindJobEndingWith(storedName) is { } begun)
        {
            await StoreAsync(_terminal.ReplaceItem(begun with { HasLastFile = true }));
        }

        if (_terminal.FindJobAwaitingDownload(storedName) is not var (item, file))
        {
            return _terminal.MayDownload(storedName);
        }

        var isAcknowledging = _lease.Connection?.Abilities.Acknowledges == true;
        if (!isAcknowledging || item.IsPlain || item.IsLookup)
        {
            await prints.MarkDownloadedAsync(Id, item.Item.Id, file.Print);
            await StoreAndPropagateAsync(_terminal.MarkFileDownloaded(item, file, time.GetUtcNow()));
        }

        return true;
    }

    public async Task ReportProgressAsync(Guid connection, Guid item, PrintProgress progress)
    {
        if (_lease.HasOtherConnection(connection) || progress.State < PrintState.Printing)
        {
            return;
        }

        // Charge before storing. After a crash in between, the terminal repeats its report.
        var found = _terminal.FindQueuedItem(item);
        var hasRecords =
            found is null or { IsTaken: true, HasPrints: true } && await prints.ReportAsync(Id, item, progress);

        var isFinal = progress.State is PrintState.Done or PrintState.Failed;
        var reported = _terminal.WithPrinterStatus(progress, time.GetUtcNow());
        var hasPrinterChanged = reported.Printer?.Problem != _terminal.Printer?.Problem;
        if (found is not { IsTaken: true })
        {
            // The job may have been cancelled. The report still updates its count and the printer's status.
            var ended = _terminal.FindEndedJob(item);
            var next = ended is null ? reported : reported.WithLateReport(ended, progress);
            if ((hasPrinterChanged || next.Ended != _terminal.Ended) && _terminal.IsQueuedOrEnded(item))
            {
                await StoreAndPropagateAsync(next);
            }

            if (hasRecords && !isFinal)
            {
                await PushCancellationAsync(item);
            }

            return;
        }

        var job = found.WithProgress(progress);
        if (isFinal)
        {
            await StoreAndPropagateAsync(reported.FinishItem(job));
        }
        else if (progress.State != found.Progress.State || job.HasBegun() != found.HasBegun() || hasPrinterChanged)
        {
            await StoreAndPropagateAsync(reported.ReplaceItem(job));

            // A job that has stopped may have lost its file or its visitor already.
            await CancelOverdueJobsAsync();
        }
        else
        {
            // Only the sheet counter changed, which the records keep.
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
        var withoutUnreported = _terminal.FinishUnreportedJobs(_lease.IsConnected, time.GetUtcNow());
        if (withoutUnreported.Items.Length < _terminal.Items.Length)
        {
            await StoreAndPropagateAsync(withoutUnreported);
        }

        await MatchRecordsAsync(reason: null);
        await prints.AssumeUnconfirmedAsync(Id, time.GetUtcNow() - TerminalQueueRules.ReportTimeout);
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

    /// <summary>Stores the state, and updates the list of printers.</summary>
    private async Task StoreAndPropagateAsync(TerminalState next)
    {
        await StoreAsync(next);
        await lists.UpdatePrinterAsync(Id, _terminal);
    }

    /// <summary>Records that the outcome of the begun jobs is unknown, so that they hold no sheets.</summary>
    private async Task RecordInterruptionAsync()
    {
        foreach (var job in BegunJobs)
        {
            await prints.ReportAsync(Id, job.Item.Id, job.AsInterrupted().Progress);
        }
    }

    private void SetConnection(Guid connection, ITerminalObserver observer, TerminalAbilities abilities)
    {
        _lease.Connection = new TerminalConnection(connection, observer)
        {
            Abilities = abilities,
            Spacing = new(options.Value.JobPause),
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

    private QueueStatus? Check(QueuePrintJob job)
    {
        var answer = Check(new TerminalQueueItem(job.Id, job.Files, Command: null), job.Token);
        return job.IsLookup && answer is QueueStatus.Full ? null : answer;
    }

    private QueueStatus? Check(TerminalQueueItem item, string? token) =>
        _terminal.IsQueuedOrEnded(item.Id)
            ? QueueStatus.Queued
            : TerminalQueueRules.Reject(_terminal, item, token, options.Value.MaxWaiting, time.GetUtcNow());

    private async Task PushPendingItemsAsync(QrToken? token = null)
    {
        await CancelOverdueJobsAsync();
        await DeliverAsync(token);
    }

    private async Task DeliverAsync(QrToken? token = null)
    {
        if (_lease.Active is not { } connection)
        {
            return;
        }

        var now = time.GetUtcNow();
        var items = TerminalQueueRules.ListItemsToDeliver(_terminal, connection.Abilities, now);
        if (!connection.Abilities.Acknowledges)
        {
            (items, var wait) = connection.Spacing.Select(items, _terminal.BusyAt, now);
            ScheduleDelivery(wait);
        }

        if (!items.IsEmpty)
        {
            connection.ItemsSentAt = now;
            await connection.Observer.OnPushAsync(new PendingItemsPush(items, token));
        }
        else if (token is not null)
        {
            await PushQrTokenAsync();
        }
    }

    private void ScheduleDelivery(TimeSpan? wait)
    {
        if (wait is { } dueTime)
        {
            _deliveryTimer ??= this.RegisterGrainTimer(
                () => PushPendingItemsAsync(),
                dueTime,
                Timeout.InfiniteTimeSpan
            );
            _deliveryTimer.Change(dueTime, Timeout.InfiniteTimeSpan);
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
