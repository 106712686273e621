namespace Actors.Notifications;

/// <inheritdoc cref="IPushQueueGrain"/>
/// <remarks>
/// The grain has no stored state of its own: the queue is the <c>push_delivery</c> table. After a crash, the next
/// activation resends the deliveries that were in flight. The user still sees each notification only once, because
/// a push replaces the notification that has its tag.
/// </remarks>
internal sealed partial class PushQueueGrain(
    DeliveryQueueStore deliveries,
    IPushSender sender,
    PushInstruments instruments,
    RestoreGate gate,
    IOptions<PushOptions> options,
    TimeProvider time,
    ILogger<PushQueueGrain> logger
) : Grain, IPushQueueGrain
{
    /// <summary>
    /// The number of concurrent requests from one queue. A push service has eight queues, and may throttle a sender
    /// that opens many more streams.
    /// </summary>
    private const int MaxRequests = 32;

    /// <summary>
    /// The number of concurrent requests for broadcasts. Eight queues then leave some of the sender's 64 connections
    /// free for other messages, even without HTTP/2.
    /// </summary>
    private const int MaxBroadcastRequests = 6;

    /// <summary>
    /// The number of concurrent requests, in addition to <see cref="MaxRequests"/>, that only messages with a single
    /// recipient may use. This keeps such messages from waiting behind bulk messages.
    /// </summary>
    private const int ExtraRequestsForDirectMessages = 8;

    private static readonly TimeSpan s_maxTimerDelay = TimeSpan.FromHours(1);

    private readonly PushServiceCircuitBreaker _circuitBreaker = new();
    private TaskCompletionSource _wakeSignal = NewSignal();
    private IGrainTimer? _sendLoopTimer;
    private Task _sendLoop = Task.CompletedTask;
    private int _inFlightRequestCount;
    private bool _isStopping;

    private PushQueueKey Key => PushQueueKey.Parse(this.GetId());

    private IPushSender Sender => Key.Origin == SamplePushService.Origin ? new SamplePushService() : sender;

    private DeliveryBuffer Buffer => field ??= new(Key, deliveries, time);

    private DeliveryAttempts Attempts =>
        field ??= new(Key, _circuitBreaker, deliveries, Sender, instruments, GrainFactory, options, time, logger);

    public override Task OnActivateAsync(CancellationToken cancellationToken)
    {
        _sendLoopTimer = this.RegisterGrainTimer(
            _ => RunSendLoopAsync(),
            new GrainTimerCreationOptions(TimeSpan.Zero, Timeout.InfiniteTimeSpan)
            {
                Interleave = true,
                KeepAlive = true,
            }
        );
        return Task.CompletedTask;
    }

    /// <summary>
    /// Waits until the requests in flight have finished and their results are stored. Otherwise the next activation
    /// would send them again.
    /// </summary>
    public override async Task OnDeactivateAsync(DeactivationReason reason, CancellationToken cancellationToken)
    {
        _isStopping = true;
        _wakeSignal.TrySetResult();
        await _sendLoop.WaitAsync(cancellationToken);
    }

    public Task WakeAsync()
    {
        Buffer.MarkUnchecked();
        _wakeSignal.TrySetResult();
        ScheduleSendLoop(TimeSpan.Zero);
        return Task.CompletedTask;
    }

    public Task ReloadAsync()
    {
        Buffer.MarkOutdated();
        return WakeAsync();
    }

    public Task PauseAsync(DateTimeOffset until)
    {
        _circuitBreaker.Pause(until);
        return Task.CompletedTask;
    }

    public Task ResumeAfterOutageAsync()
    {
        _circuitBreaker.MarkAvailable();
        return WakeAsync();
    }

    public Task<bool> TryDropDeliveriesAsync(string user) => Task.FromResult(Buffer.TryDrop(user));

    private static TaskCompletionSource NewSignal() => new(TaskCreationOptions.RunContinuationsAsynchronously);

    private async Task RunSendLoopAsync()
    {
        // One user's erasure activates the queue, which can still hold the deliveries of another erased user.
        if (!gate.IsOpen)
        {
            ScheduleSendLoop(TimeSpan.FromSeconds(1));
            return;
        }

        if (_sendLoop.IsCompleted && !_isStopping)
        {
            var pump = SendUntilIdleAsync();
            _sendLoop = pump;
            await pump;
        }
    }

    private async Task SendUntilIdleAsync()
    {
        try
        {
            Buffer.MarkUnchecked();
            while (await RunSendIterationAsync()) { }
        }
        catch (Exception exception) when (exception is not OutOfMemoryException)
        {
            // The database is unavailable, so retry later. A delivery whose result was not stored may be sent twice.
            LogDatabaseFailure(exception, Key.Origin, Key.Part);
            Buffer.Clear();
            ScheduleSendLoop(options.Value.SweepInterval);
        }
    }

    /// <summary>
    /// Runs one iteration of the send loop. It stores finished results, loads due deliveries, starts as many requests
    /// as allowed, and waits for a response or a <see cref="WakeAsync"/> call.
    /// </summary>
    /// <returns>False if the queue is idle, paused or stopping.</returns>
    private async Task<bool> RunSendIterationAsync()
    {
        await Attempts.StoreResultsAsync(onStored: Buffer.Release);
        var pause = _circuitBreaker.PausedUntil - time.GetUtcNow();
        if (_isStopping || pause > TimeSpan.Zero)
        {
            Buffer.Clear();
        }
        else
        {
            await Buffer.FillAsync();
            Buffer.ClearIfOutdated();
            SendBufferedDeliveries();
        }

        if (_inFlightRequestCount == 0 && !Attempts.HasUnsavedResults)
        {
            if (_isStopping || pause > TimeSpan.Zero)
            {
                ScheduleSendLoop(pause);
                return false;
            }

            if (Buffer.Next is null && !Buffer.ShouldCheckDatabase)
            {
                if (await deliveries.GetNextDueTimeAsync(Key, CancellationToken.None) is { } next)
                {
                    ScheduleSendLoop(next - time.GetUtcNow());
                }

                return Buffer.ShouldCheckDatabase;
            }
        }

        var canReadMore = Buffer.ShouldCheckDatabase && !_isStopping && _circuitBreaker.PausedUntil <= time.GetUtcNow();
        if (!Attempts.HasUnsavedResults && !canReadMore && _inFlightRequestCount > 0)
        {
            await _wakeSignal.Task;
        }

        _wakeSignal = NewSignal();
        return true;
    }

    private void SendBufferedDeliveries()
    {
        while (Buffer.Next is { } due && _inFlightRequestCount < GetMaxInFlight(due.Delivery.Priority))
        {
            Buffer.RemoveNext();
            _inFlightRequestCount++;
            _ = SendAndWakeAsync(due);
        }
    }

    private int GetMaxInFlight(DeliveryPriority priority)
    {
        if (_circuitBreaker.IsDown)
        {
            // While the push service is down, send one delivery at a time to find out when it is back.
            return 1;
        }

        return priority switch
        {
            DeliveryPriority.Direct => MaxRequests + ExtraRequestsForDirectMessages,
            DeliveryPriority.Bulk => MaxRequests,
            _ => MaxBroadcastRequests,
        };
    }

    private void ScheduleSendLoop(TimeSpan wait)
    {
        if (!_isStopping)
        {
            _sendLoopTimer?.Change(
                TimeSpan.FromTicks(Math.Clamp(wait.Ticks, 0, s_maxTimerDelay.Ticks)),
                Timeout.InfiniteTimeSpan
            );
        }
    }

    private async Task SendAndWakeAsync(DueDelivery due)
    {
        try
        {
            await Attempts.SendAsync(due);
        }
        finally
        {
            _inFlightRequestCount--;
            _wakeSignal.TrySetResult();
        }
    }

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "Could not read or update the deliveries for {Origin} (partition {Part}). Retrying later."
    )]
    private partial void LogDatabaseFailure(Exception exception, string origin, int part);
}
