namespace Actors.Printing;

/// <inheritdoc cref="IBadgeDispatcherGrain"/>
/// <remarks>
/// The grain stores nothing. A new activation reads the recent part of the log again, which is safe: a job's ID is
/// derived from its ticket, <see cref="BadgeJobStore"/> keeps one row per ID, and a terminal queues an ID only once.
/// </remarks>
internal sealed partial class BadgeDispatcherGrain(
    BadgeJobStore jobs,
    SignalBus signals,
    IHostApplicationLifetime lifetime,
    TimeProvider time,
    ILogger<BadgeDispatcherGrain> logger
) : Grain, IBadgeDispatcherGrain
{
    private static readonly TimeSpan s_pollInterval = TimeSpan.FromMilliseconds(250);
    private static readonly TimeSpan s_retryDelay = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan s_idleTimeout = TimeSpan.FromMinutes(1);

    private readonly CancellationToken _stopping = lifetime.ApplicationStopping;
    private readonly PollGate _gate = new(time, signals[TallySignals.Scans], signals[BadgePairingStore.SignalName]);

    /// <summary>The terminals whose jobs are being queued. Each has its own loop, so none waits for another.</summary>
    private readonly HashSet<string> _busyTerminals = new(StringComparer.Ordinal);

    /// <summary>The log position up to which each campaign has been read.</summary>
    private readonly Dictionary<string, long> _cursors = new(StringComparer.Ordinal);

    private IGrainTimer? _timer;
    private long _wokenAt;
    private bool _mayHavePendingJobs = true;

    public override Task OnActivateAsync(CancellationToken cancellationToken)
    {
        _wokenAt = time.GetTimestamp();
        _timer = this.RegisterGrainTimer(
            PollAsync,
            new GrainTimerCreationOptions(TimeSpan.Zero, s_pollInterval) { Interleave = true }
        );
        return Task.CompletedTask;
    }

    public Task WakeAsync()
    {
        _wokenAt = time.GetTimestamp();
        _mayHavePendingJobs = true;
        return Task.CompletedTask;
    }

    private async Task PollAsync()
    {
        if (time.GetElapsedTime(_wokenAt) > s_idleTimeout)
        {
            // No reader is paired any more.
            DeactivateOnIdle();
            return;
        }

        try
        {
            if (_gate.ShouldPoll())
            {
                await ReadLogAsync();
                _gate.Sleep();
            }

            await StartQueuingAsync();
        }
        catch (IOException exception)
        {
            LogStorageError(exception.Message);
            _mayHavePendingJobs = true;
            _timer!.Change(s_retryDelay, s_pollInterval);
        }
        catch (OperationCanceledException) when (_stopping.IsCancellationRequested)
        {
            // The silo is stopping. The next activation continues.
        }
    }

    private async Task ReadLogAsync()
    {
        var oldestDue = LogPositionCounter.GetPositionAt(time.GetUtcNow() - TerminalQueueRules.MaxWait);
        foreach (var (campaign, end) in await jobs.ListLogEndsAsync(_stopping))
        {
            var cursor = _cursors.GetValueOrDefault(campaign, oldestDue);
            if (end > cursor && await jobs.AddForCheckInsAsync(campaign, cursor, end, _stopping))
            {
                _mayHavePendingJobs = true;
            }

            _cursors[campaign] = Math.Max(cursor, end);
        }
    }

    private async Task StartQueuingAsync()
    {
        if (!_mayHavePendingJobs)
        {
            return;
        }

        _mayHavePendingJobs = false;
        foreach (var terminal in await jobs.ListTerminalsWithPendingAsync(_stopping))
        {
            if (_busyTerminals.Add(terminal))
            {
                QueuePendingAsync(terminal).Ignore();
            }
            else
            {
                // The running loop may end without seeing the newest job.
                _mayHavePendingJobs = true;
            }
        }
    }

    /// <summary>Queues a terminal's pending jobs in order. The next wake-up retries those that are left.</summary>
    private async Task QueuePendingAsync(string terminal)
    {
        try
        {
            foreach (var job in await jobs.ListPendingAsync(terminal, _stopping))
            {
                var isDue = time.GetUtcNow() - job.RequestedAt <= TerminalQueueRules.MaxWait;
                var grain = GrainFactory.GetTerminalGrain(terminal);
                if (isDue && await grain.QueueJobAsync(job.ToCommand()) is { Status: QueueStatus.Full })
                {
                    return;
                }

                await jobs.MarkHandledAsync(job.Id, _stopping);
            }
        }
        catch (Exception exception) when (exception is not OutOfMemoryException && !_stopping.IsCancellationRequested)
        {
            LogQueuingFailed(exception, terminal);
        }
        finally
        {
            _busyTerminals.Remove(terminal);
        }
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "Badge printing will retry after a storage error: {Problem}")]
    private partial void LogStorageError(string problem);

    [LoggerMessage(Level = LogLevel.Warning, Message = "Failed to queue a badge at terminal {Terminal}. Retrying.")]
    private partial void LogQueuingFailed(Exception exception, string terminal);
}
