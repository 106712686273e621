namespace Actors.Printing;

/// <content>Cancels jobs and prints, on request and when their deadlines pass.</content>
internal sealed partial class TerminalGrain
{
    /// <summary>How often jobs are checked. A delivery checks them too, so nothing late is ever printed.</summary>
    private static readonly TimeSpan s_deadlineInterval = TimeSpan.FromSeconds(15);

    private IGrainTimer? _deadlineTimer;

    /// <summary>Whether an interrupted change may have left an open record that the queue lacks.</summary>
    private bool _mayHaveStrayRecords = true;

    private bool NeedsWatching => _mayHaveStrayRecords || _terminal.Items.Any(job => job.Item.Command is null);

    public async Task<CancelStatus> CancelJobAsync(Guid job)
    {
        await MatchRecordsIfStrayAsync();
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

    public async Task<bool> ForceCancelJobAsync(Guid job)
    {
        await MatchRecordsIfStrayAsync();
        if (_terminal.FindQueuedItem(job) is not { } found)
        {
            return _terminal.FindEndedJob(job) is { Progress.State: PrintState.Cancelled };
        }

        await CancelAsync(found);
        return true;
    }

    public async Task CancelPrintAsync(Guid print, CancelScope scope)
    {
        await MatchRecordsIfStrayAsync();
        await CancelAloneAsync(print, scope, reason: null);
    }

    public async Task CancelReplacedJobsAsync(Guid file)
    {
        await MatchRecordsIfStrayAsync();
        foreach (var job in _terminal.Items.Where(item => item.HasPrints))
        {
            if (job.WithoutFetchedFiles.Files.FirstOrDefault(queued => queued.File == file) is not { Print: var print })
            {
                continue;
            }

            // Only the record knows of a terminal that has disappeared without a disconnection.
            var ofJob = await prints.ListAsync(Id, job.Item.Id);
            if (ofJob.FirstOrDefault(record => record.Id == print) is not { IsOpen: true } earlier)
            {
                continue;
            }

            // The visitor has given up on a job that makes no progress, so its other files must not come out either.
            if (!job.IsTaken || earlier.State is PrintState.Stopped or PrintState.Unknown)
            {
                await CancelAsync(job, CancelReasons.Replaced);
            }
            else
            {
                await CancelAloneAsync(print, CancelScope.Waiting, CancelReasons.Replaced);
            }
        }
    }

    public Task CancelJobsOfAsync(ImmutableArray<long> members) =>
        CancelJobsAsync(job => job.Item.Files.Any(file => file.Owner is { } owner && members.Contains(owner)));

    public async Task WithdrawFileAsync(Guid file)
    {
        await StoreAsync(_terminal.ExpireFile(file, time.GetUtcNow()));
        await CheckJobsAsync();
    }

    public async Task CheckJobsAsync()
    {
        await MatchRecordsIfStrayAsync();

        // A lease that has run out may still be renewed, which would prove that the terminal was never offline.
        await CancelOverdueJobsAsync(isOffline: _lease.Connection is null);
    }

    private async Task CancelAsync(StoredQueueItem job, string? reason = null)
    {
        await StoreCancellationAsync(_terminal.Cancel(job, reason, time.GetUtcNow()), reason);
        await PushCancellationAsync(job.Item.Id);
    }

    private async Task CancelJobsAsync(Func<StoredQueueItem, bool> shouldCancel)
    {
        foreach (var job in _terminal.Items.Where(item => item.Item.Command is null && shouldCancel(item)))
        {
            await CancelAsync(job);
        }
    }

    private async Task CancelAloneAsync(Guid print, CancelScope scope, string? reason)
    {
        if (_terminal.FindItemOfPrint(print) is not { } job)
        {
            return;
        }

        var open = (await prints.ListAsync(Id, job.Item.Id)).RemoveAll(record => !record.IsOpen);
        if (!open.Any(record => record.Id == print && record.IsWithin(scope)))
        {
            return;
        }

        var file = job.Item.Files.First(queued => queued.Print == print);
        var now = time.GetUtcNow();
        var isReached = open[0].Id == print;

        // Nothing stops a terminal that has the later files and is not told, so a new job would print them twice.
        var isTold = isReached && _lease.Connection is { Abilities.HearsCancellations: true };
        var goesOn = job.IsTaken
            ? job.HasLastFile && !isTold && job.Item.Files[^1].Print != print
            : _lease.MayBeAtPrintApiTerminal(job);

        // The visitor of a job that its terminal has lost may have left long ago.
        var queuedAt = job.IsTaken && open[0].State is not PrintState.Unknown ? now : job.QueuedAt;
        var next = goesOn
            ? _terminal.RemoveFile(job, file, reason, now)
            : _terminal.SplitJob(job, file, isReached, reason, queuedAt, now);
        await StoreCancellationAsync(next, reason);
        if (_terminal.FindQueuedItem(job.Item.Id) is null)
        {
            await PushCancellationAsync(job.Item.Id);
        }

        await CancelAbandonedJobsAsync(isOffline: false);
        await DeliverAsync();
    }

    private async Task CancelAbandonedJobsAsync(bool isOffline)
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
    }

    /// <summary>Cancels the jobs whose senders have left, and the prints that may no longer begin or resume.</summary>
    private async Task CancelOverdueJobsAsync(bool isOffline = false)
    {
        await CancelAbandonedJobsAsync(isOffline);
        var now = time.GetUtcNow();

        // From the last to the first, so that no file moves to a new job only to be cancelled there.
        var files = _terminal.Items.SelectMany(job => job.WithoutFetchedFiles.Files).Reverse().ToList();
        var refusesGuests = files.Exists(file => file.Owner is GuestAccount.Id) && !await prints.MayGuestsPrintAsync();
        foreach (var file in files)
        {
            if (file.ExpiresAt <= now)
            {
                await CancelAloneAsync(file.Print, CancelScope.WaitingOrPaused, CancelReasons.Deleted);
            }
            else if (refusesGuests && file.Owner is GuestAccount.Id)
            {
                await CancelAloneAsync(file.Print, CancelScope.WaitingOrPaused, CancelReasons.GuestPrintingOff);
            }
        }
    }

    private async Task StoreCancellationAsync(TerminalState next, string? reason)
    {
        _mayHaveStrayRecords = true;
        await StoreAndPropagateAsync(next);
        await MatchRecordsAsync(reason);
    }

    private async Task MatchRecordsAsync(string? reason)
    {
        await prints.MatchQueueAsync(Id, _terminal, reason);
        _mayHaveStrayRecords = false;
    }

    private Task MatchRecordsIfStrayAsync() =>
        _mayHaveStrayRecords ? MatchRecordsAsync(reason: null) : Task.CompletedTask;

    private Task PushCancellationAsync(Guid job) =>
        _lease.Connection?.Observer.OnPushAsync(new JobCancelledPush(job)) ?? Task.CompletedTask;

    /// <remarks>After a crash, the next call restarts the timer, at the latest that of the hourly clean-up.</remarks>
    private void WatchDeadlines()
    {
        if (_deadlineTimer is null && NeedsWatching)
        {
            _deadlineTimer = this.RegisterGrainTimer(
                CheckDeadlinesAsync,
                new GrainTimerCreationOptions(s_deadlineInterval, s_deadlineInterval) { KeepAlive = true }
            );
        }
    }

    private async Task CheckDeadlinesAsync()
    {
        // A terminal that disappears together with its API process is never disconnected. A renewal undoes this.
        if (_lease.HasLapsed(_terminal.SeenAt))
        {
            await RecordInterruptionAsync();
        }

        await CheckJobsAsync();
        if (!NeedsWatching)
        {
            _deadlineTimer?.Dispose();
            _deadlineTimer = null;
        }
    }
}
