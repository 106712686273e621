namespace Actors.Storage;

/// <summary>Measures how long a request takes to answer, and how long its own statements take.</summary>
public sealed class RequestTimer : IDisposable
{
    private static readonly AsyncLocal<RequestTimer?> s_current = new();

    private readonly Lock _lock = new();
    private readonly TimeProvider _time;
    private readonly TimeSpan _startedAt;
    private TimeSpan? _stoppedAt;
    private volatile bool _isDisposed;

    // Statements can run in parallel, so a wait lasts for as long as any of them runs.
    private int _runningCount;
    private TimeSpan _waitingSince;
    private TimeSpan _shortWaits;
    private List<WaitPeriod>? _longWaits;

    private RequestTimer(TimeProvider time)
    {
        _time = time;
        _startedAt = WaitPeriod.Now(time);
    }

    /// <summary>The time from the start to <see cref="Stop"/>, or to the present.</summary>
    public WaitPeriod Period => new(_startedAt, _stoppedAt ?? WaitPeriod.Now(_time));

    /// <summary>Whether <see cref="MarkAsLongRunning"/> was called for this request.</summary>
    public bool IsLongRunning { get; private set; }

    /// <summary>The timer of the calling request. Work that outlives its request has none.</summary>
    internal static RequestTimer? Current => s_current.Value is { _isDisposed: false } timer ? timer : null;

    /// <summary>Starts a timer for the rest of the calling async method.</summary>
    public static RequestTimer Start(TimeProvider time)
    {
        var timer = new RequestTimer(time);
        s_current.Value = timer;
        return timer;
    }

    /// <summary>Declares that the calling request takes long by design, so that it is never reported as slow.</summary>
    public static void MarkAsLongRunning() => Current?.IsLongRunning = true;

    /// <summary>Ends the measurement, unless it has ended already.</summary>
    public void Stop()
    {
        lock (_lock)
        {
            if (_runningCount > 0)
            {
                RecordWait();
            }

            _stoppedAt ??= WaitPeriod.Now(_time);
        }
    }

    /// <summary>Returns how long the stopped request has waited for the database.</summary>
    /// <param name="sharedWaits">The results of <see cref="DatabaseWaits.ListShared"/>.</param>
    public TimeSpan GetDatabaseTime(IEnumerable<WaitPeriod> sharedWaits)
    {
        var total = _shortWaits + Period.GetOverlap(sharedWaits.Concat(_longWaits ?? []));
        return total < Period.Length ? total : Period.Length;
    }

    public void Dispose() => _isDisposed = true;

    internal void BeginWait()
    {
        lock (_lock)
        {
            _runningCount++;
            if (_runningCount == 1)
            {
                _waitingSince = WaitPeriod.Now(_time);
            }
        }
    }

    internal void EndWait()
    {
        lock (_lock)
        {
            _runningCount--;
            if (_runningCount == 0)
            {
                RecordWait();
            }
        }
    }

    private void RecordWait()
    {
        if (_stoppedAt is not null)
        {
            return;
        }

        var wait = new WaitPeriod(_waitingSince, WaitPeriod.Now(_time));
        if (wait.Length < DatabaseWaits.MinLongWait)
        {
            _shortWaits += wait.Length;
        }
        else
        {
            _longWaits ??= [];
            _longWaits.Add(wait);
        }
    }
}
