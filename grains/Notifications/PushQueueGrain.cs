namespace Actors.Notifications;

/// <inheritdoc cref="IPushQueueGrain"/>
/// <remarks>
/// It holds nothing that is not in the table: what is under way when its process dies is sent again by the next one, with
/// the same topic, so that the user sees it once.
/// </remarks>
internal sealed partial class PushQueueGrain(
    DeliveryStore deliveries,
    IPushSender sender,
    PushInstruments instruments,
    IOptions<PushOptions> options,
    TimeProvider time,
    ILogger<PushQueueGrain> log
) : Grain, IPushQueueGrain
{
    private const int ReadAhead = 256;

    /// <summary>Room that messages to many never take, so that one to a single user need not wait for theirs.</summary>
    private const int Reserve = 8;

    private static readonly TimeSpan LongestSleep = TimeSpan.FromHours(1);

    private readonly PushOptions _options = options.Value;
    private readonly ServiceHealth _health = new();
    private readonly List<DueDelivery> _ready = [];
    private readonly HashSet<(string Notification, string Device, DeliveryKind Kind)> _known = [];
    private TaskCompletionSource _signal = NewSignal();
    private IGrainTimer? _timer;
    private Task _pump = Task.CompletedTask;
    private int _underWay;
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

    /// <summary>What was sent is written down before another silo reads what is to be sent.</summary>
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
        Sleep(TimeSpan.Zero);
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

    private static (string Notification, string Device, DeliveryKind Kind) IdOf(DueDelivery due) =>
        (due.Delivery.Notification, due.Delivery.Device, due.Delivery.Kind);

    private async Task PumpAsync()
    {
        if (_pump.IsCompleted && !_isStopping)
        {
            await (_pump = PumpUntilIdleAsync());
        }
    }

    private async Task PumpUntilIdleAsync()
    {
        try
        {
            _isWoken = true;
            while (await TurnAsync()) { }
        }
        catch (Exception failure) when (failure is not OutOfMemoryException)
        {
            // the table is not to be had: what was not written down is sent again
            LogInterrupted(failure, Key.Origin, Key.Part);
            Forget();
            Sleep(_options.SweepInterval);
        }
    }

    /// <summary>Writes what came back, reads what is due, sends what there is room for, and waits; false when there is nothing left to do now.</summary>
    private async Task<bool> TurnAsync()
    {
        await RecordAsync();
        var pause = _health.PausedUntil - time.GetUtcNow();
        if (_isStopping || pause > TimeSpan.Zero)
        {
            Forget();
        }
        else
        {
            await FillAsync();
            SendReady();
        }

        if (_underWay == 0 && _results.Count == 0)
        {
            if (_isStopping || pause > TimeSpan.Zero)
            {
                Sleep(pause);
                return false;
            }

            if (_ready.Count == 0 && !_isWoken)
            {
                if (await deliveries.NextDueAsync(Key, CancellationToken.None) is { } next)
                {
                    Sleep(next - time.GetUtcNow());
                }

                return _isWoken;
            }
        }

        if (
            _results.Count == 0
            && (!_isWoken || _isStopping || _health.PausedUntil > time.GetUtcNow())
            && _underWay > 0
        )
        {
            await _signal.Task;
        }

        _signal = NewSignal();
        return true;
    }

    /// <summary>Who was just queued for one user goes first, even while many wait.</summary>
    private async Task FillAsync()
    {
        if (_isWoken)
        {
            (_isWoken, _isEmpty) = (false, false);
            await ReadAsync(DeliveryPriority.Direct, isFirst: true);
        }

        if (_ready.Count == 0 && !_isEmpty)
        {
            _isEmpty = await ReadAsync(DeliveryPriority.Bulk, isFirst: false) < ReadAhead;
        }
    }

    /// <summary>Those of a lane that are not known yet; how many.</summary>
    private async Task<int> ReadAsync(DeliveryPriority priority, bool isFirst)
    {
        var due = await deliveries.ReadDueAsync(
            Key,
            priority,
            time.GetUtcNow(),
            ReadAhead + _known.Count,
            CancellationToken.None
        );
        var added = due.Where(delivery => _known.Add(IdOf(delivery))).ToList();
        _ready.InsertRange(isFirst ? 0 : _ready.Count, added);
        return added.Count;
    }

    private void SendReady()
    {
        while (_ready is [var due, ..] && _underWay < Capacity(due.Delivery.Priority))
        {
            _ready.RemoveAt(0);
            _underWay++;
            _ = SendAsync(due);
        }
    }

    private int Capacity(DeliveryPriority priority) =>
        _health.IsDown ? 1
        : priority is DeliveryPriority.Direct ? _options.Window + Reserve
        : _options.Window;

    private void Forget()
    {
        _known.ExceptWith(_ready.Select(IdOf));
        _ready.Clear();
        (_isEmpty, _isWoken) = (false, true);
    }

    private void Sleep(TimeSpan wait)
    {
        if (!_isStopping)
        {
            _timer?.Change(TimeSpan.FromTicks(Math.Clamp(wait.Ticks, 0, LongestSleep.Ticks)), Timeout.InfiniteTimeSpan);
        }
    }

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "Deliveries to {Origin} (part {Part}) could not be read or written; they are tried again."
    )]
    private partial void LogInterrupted(Exception failure, string origin, int part);
}

/// <summary>
/// Whether a push service takes anything at the moment. One that is down is asked by one delivery at a time, after pauses
/// that grow, so that the others keep their tries and are not sent into the void.
/// </summary>
internal sealed class ServiceHealth
{
    private const int Patience = 5;
    private static readonly TimeSpan FirstPause = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan LongestPause = TimeSpan.FromSeconds(15);

    private int _failures;
    private DateTimeOffset _askedUntil;
    private DateTimeOffset _downUntil;

    public DateTimeOffset PausedUntil => _askedUntil > _downUntil ? _askedUntil : _downUntil;

    public bool IsDown => _failures >= Patience;

    /// <summary>Leaves it alone until then, as it asked.</summary>
    public void Pause(DateTimeOffset until) => _askedUntil = until > _askedUntil ? until : _askedUntil;

    /// <summary>It answers again, as somebody else heard; what it asked for still holds.</summary>
    public void Recover() => (_failures, _downUntil) = (0, default);

    /// <summary>Takes an answer into account; true when it is down from now on and was not before.</summary>
    public bool Record(PushAnswer answer, DateTimeOffset now)
    {
        if (answer.Kind is not PushAnswerKind.Retry)
        {
            Recover();
            return false;
        }

        if (answer.RetryAfter is not null || answer.Status == 429)
        {
            Pause(now + (answer.RetryAfter ?? FirstPause));
            return false;
        }

        if (now < PausedUntil)
        {
            // it was under way when the pause began
            return false;
        }

        _failures++;
        if (IsDown)
        {
            var pause = FirstPause * Math.Pow(2, Math.Min(_failures - Patience, 10));
            _downUntil = now + (pause < LongestPause ? pause : LongestPause);
        }

        return _failures == Patience;
    }
}

internal static class PushQueues
{
    /// <summary>They are not waited for: what they do not hear now the sweep tells them, in seconds.</summary>
    public static void WakeQueues(this IGrainFactory grains, IEnumerable<string> queues)
    {
        foreach (var queue in queues)
        {
            grains.GetGrain<IPushQueueGrain>(queue).WakeAsync().Ignore();
        }
    }
}
