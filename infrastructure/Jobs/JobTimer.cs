namespace Actors.Jobs;

/// <summary>A periodic timer that can sleep until a signal arrives. Signals never shorten its interval.</summary>
internal sealed class JobTimer : IDisposable
{
    private static readonly TimeSpan s_minDelay = TimeSpan.FromMilliseconds(1);

    private readonly WakeUp _tick = new();
    private readonly Lock _lock = new();
    private readonly TimeSpan _interval;
    private readonly TimeProvider _time;
    private readonly List<Signal> _signals;
    private readonly ITimer _timer;
    private long _tickedAt;
    private bool _isSignalled;
    private bool _isAsleep;

    public JobTimer(TimeSpan firstDelay, TimeSpan interval, IEnumerable<Signal> signals, TimeProvider time)
    {
        _interval = interval;
        _time = time;
        _timer = time.CreateTimer(_ => _tick.Set(), state: null, firstDelay, Timeout.InfiniteTimeSpan);
        _signals = [.. signals];
        _signals.ForEach(signal => signal.Raised += OnSignal);
    }

    internal bool HasTick => _tick.IsSet;

    internal bool IsIdle => _tick.IsIdle;

    public async Task WaitForTickAsync(CancellationToken cancellationToken)
    {
        await _tick.WaitAsync(cancellationToken);
        lock (_lock)
        {
            _tickedAt = _time.GetTimestamp();
            _isSignalled = false;
            _isAsleep = false;
            TickAfter(_interval);
        }
    }

    /// <summary>Postpones the next tick, unless a signal has arrived since the last one.</summary>
    /// <param name="until">When to tick without a signal. The safety interval is the limit.</param>
    public void Sleep(DateTimeOffset until)
    {
        lock (_lock)
        {
            var delay = until - _time.GetUtcNow();
            if (!_isSignalled && delay > GetRestOfInterval())
            {
                _isAsleep = true;
                TickAfter(delay < SignalBus.SafetyInterval ? delay : SignalBus.SafetyInterval);
            }
        }
    }

    public void TickAfter(TimeSpan delay) =>
        _timer.Change(delay > s_minDelay ? delay : s_minDelay, Timeout.InfiniteTimeSpan);

    public void Dispose()
    {
        _signals.ForEach(signal => signal.Raised -= OnSignal);
        _timer.Dispose();
    }

    private void OnSignal(object? sender, EventArgs arguments)
    {
        lock (_lock)
        {
            _isSignalled = true;
            if (_isAsleep)
            {
                _isAsleep = false;
                TickAfter(GetRestOfInterval());
            }
        }
    }

    private TimeSpan GetRestOfInterval() => _interval - _time.GetElapsedTime(_tickedAt);
}
