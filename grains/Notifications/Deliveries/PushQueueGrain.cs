namespace Actors.Notifications;

/// <inheritdoc cref="IPushQueueGrain"/>
/// <remarks>
/// The delivery table is the only durable state. After a crash, the next activation resends the deliveries that were in
/// flight. A resent push has the same Topic header as the original and replaces it, so the user sees the notification
/// only once.
/// </remarks>
internal sealed partial class PushQueueGrain(
    DeliveryStore deliveries,
    IPushSender sender,
    PushInstruments instruments,
    IOptions<PushOptions> options,
    TimeProvider time,
    ILogger<PushQueueGrain> logger
) : Grain, IPushQueueGrain
{
    private const int ReadAhead = 256;

    /// <summary>
    /// How many concurrent requests, on top of <c>Push:Window</c>, are reserved for messages that have a single
    /// recipient. This keeps them from waiting behind bulk messages.
    /// </summary>
    private const int ReservedDirectSlots = 8;

    private static readonly TimeSpan s_maxTimerDelay = TimeSpan.FromHours(1);

    private readonly PushOptions _options = options.Value;
    private readonly ServiceHealth _health = new();
    private readonly List<DueDelivery> _ready = [];
    private readonly HashSet<(string Notification, string Device, DeliveryKind Kind)> _tracked = [];
    private TaskCompletionSource _signal = NewSignal();
    private IGrainTimer? _timer;
    private Task _pump = Task.CompletedTask;
    private int _inFlight;
    private bool _isWoken;
    private bool _isEmpty;
    private bool _isStopping;

    private PushQueueKey Key => PushQueueKey.Parse(this.GetId());

    public override Task OnActivateAsync(CancellationToken cancellationToken)
    {
        _timer = this.RegisterGrainTimer(
            _ => PumpAsync(),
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
        _signal.TrySetResult();
        await _pump.WaitAsync(cancellationToken);
    }

    public Task WakeAsync()
    {
        _isWoken = true;
        _signal.TrySetResult();
        SchedulePump(TimeSpan.Zero);
        return Task.CompletedTask;
    }

    public Task PauseAsync(DateTimeOffset until)
    {
        _health.Pause(until);
        return Task.CompletedTask;
    }

    public Task RecoverAsync()
    {
        _health.Recover();
        return WakeAsync();
    }

    private static TaskCompletionSource NewSignal() => new(TaskCreationOptions.RunContinuationsAsynchronously);

    private static (string Notification, string Device, DeliveryKind Kind) GetDeliveryKey(DueDelivery due) =>
        (due.Delivery.Notification, due.Delivery.Device, due.Delivery.Kind);

    private async Task PumpAsync()
    {
        if (_pump.IsCompleted && !_isStopping)
        {
            var pump = PumpUntilIdleAsync();
            _pump = pump;
            await pump;
        }
    }

    private async Task PumpUntilIdleAsync()
    {
        try
        {
            _isWoken = true;
            while (await PumpOnceAsync()) { }
        }
        catch (Exception exception) when (exception is not OutOfMemoryException)
        {
            // The database is unavailable, so retry later. A delivery whose result was not stored may be sent twice.
            LogInterrupted(exception, Key.Origin, Key.Part);
            ClearBuffer();
            SchedulePump(_options.SweepInterval);
        }
    }

    /// <summary>
    /// Runs one iteration of the send loop. It stores finished results, loads due deliveries, starts as many requests
    /// as allowed, and waits for a response or a <see cref="WakeAsync"/> call.
    /// </summary>
    /// <returns>False if the queue is idle, paused or stopping.</returns>
    private async Task<bool> PumpOnceAsync()
    {
        await RecordAsync();
        var pause = _health.PausedUntil - time.GetUtcNow();
        if (_isStopping || pause > TimeSpan.Zero)
        {
            ClearBuffer();
        }
        else
        {
            await FillAsync();
            SendReady();
        }

        if (_inFlight == 0 && _results.Count == 0)
        {
            if (_isStopping || pause > TimeSpan.Zero)
            {
                SchedulePump(pause);
                return false;
            }

            if (_ready.Count == 0 && !_isWoken)
            {
                if (await deliveries.GetNextDueAsync(Key, CancellationToken.None) is { } next)
                {
                    SchedulePump(next - time.GetUtcNow());
                }

                return _isWoken;
            }
        }

        var canReadMore = _isWoken && !_isStopping && _health.PausedUntil <= time.GetUtcNow();
        if (_results.Count == 0 && !canReadMore && _inFlight > 0)
        {
            await _signal.Task;
        }

        _signal = NewSignal();
        return true;
    }

    /// <summary>
    /// Loads due deliveries from the database into the buffer. Messages with a single recipient are placed before bulk
    /// messages.
    /// </summary>
    private async Task FillAsync()
    {
        if (_isWoken)
        {
            _isWoken = false;
            _isEmpty = false;
            await ReadAsync(DeliveryPriority.Direct, atFront: true);
        }

        if (_ready.Count == 0 && !_isEmpty)
        {
            _isEmpty = await ReadAsync(DeliveryPriority.Bulk, atFront: false) < ReadAhead;
        }
    }

    /// <summary>
    /// Adds due deliveries of this priority or a more urgent one to the buffer. Skips those that are already buffered
    /// or being sent.
    /// </summary>
    /// <returns>The number of deliveries added.</returns>
    private async Task<int> ReadAsync(DeliveryPriority priority, bool atFront)
    {
        var due = await deliveries.ReadDueAsync(
            Key,
            priority,
            time.GetUtcNow(),
            ReadAhead + _tracked.Count,
            CancellationToken.None
        );
        var added = due.Where(delivery => _tracked.Add(GetDeliveryKey(delivery))).ToList();
        _ready.InsertRange(atFront ? 0 : _ready.Count, added);
        return added.Count;
    }

    private void SendReady()
    {
        while (_ready is [var due, ..] && _inFlight < GetMaxInFlight(due.Delivery.Priority))
        {
            _ready.RemoveAt(0);
            _inFlight++;
            _ = SendAsync(due);
        }
    }

    private int GetMaxInFlight(DeliveryPriority priority)
    {
        if (_health.IsDown)
        {
            // While the push service is down, send one delivery at a time to find out when it is back.
            return 1;
        }

        return priority is DeliveryPriority.Direct ? _options.Window + ReservedDirectSlots : _options.Window;
    }

    private void ClearBuffer()
    {
        _tracked.ExceptWith(_ready.Select(GetDeliveryKey));
        _ready.Clear();
        _isEmpty = false;
        _isWoken = true;
    }

    private void SchedulePump(TimeSpan wait)
    {
        if (!_isStopping)
        {
            _timer?.Change(
                TimeSpan.FromTicks(Math.Clamp(wait.Ticks, 0, s_maxTimerDelay.Ticks)),
                Timeout.InfiniteTimeSpan
            );
        }
    }

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "Could not read or update the deliveries for {Origin} (partition {Part}). Retrying later."
    )]
    private partial void LogInterrupted(Exception exception, string origin, int part);
}
