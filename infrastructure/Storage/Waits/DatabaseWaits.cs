namespace Actors.Storage;

/// <summary>
/// Measures how long this process waits for the database, including the waits for a connection, a lock and a commit.
/// </summary>
/// <remarks>
/// A request's own statement counts for its <see cref="RequestTimer"/>. Grains and batches work for many requests at
/// once, and others queue behind them, so their long waits are <em>shared</em>: they count for every request that runs
/// at the time. No context has to travel with a grain call for that. Background jobs count for no request.
/// </remarks>
public sealed class DatabaseWaits(TimeProvider time)
{
    /// <summary>The periods do not overlap, so this covers at least 100 seconds.</summary>
    private const int MaxPeriods = 2_000;

    private readonly Lock _lock = new();

    /// <summary>When the unfinished shared waits began, oldest first.</summary>
    private readonly LinkedList<TimeSpan> _running = [];
    private readonly LinkedList<WaitPeriod> _finished = [];

    /// <summary>
    /// The shortest wait that is shared. A busy process always has some short statement running, which would put every
    /// delay down to the database.
    /// </summary>
    public static TimeSpan MinLongWait { get; } = TimeSpan.FromMilliseconds(50);

    /// <summary>Begins a wait, which ends when the result is disposed.</summary>
    public Scope Begin()
    {
        if (RequestTimer.Current is { } request)
        {
            request.BeginWait();
            return new Scope(this, request, shared: null);
        }

        if (WriteWaitTracker.IsBackground)
        {
            return default;
        }

        lock (_lock)
        {
            return new Scope(this, request: null, _running.AddLast(WaitPeriod.Now(time)));
        }
    }

    /// <summary>Returns the shared waits that have ended after a time, or are still running.</summary>
    public List<WaitPeriod> ListShared(TimeSpan after)
    {
        lock (_lock)
        {
            var periods = _finished.Where(period => period.End > after).ToList();
            var now = WaitPeriod.Now(time);
            if (_running.First is { } oldest && now - oldest.Value >= MinLongWait)
            {
                periods.Add(new WaitPeriod(oldest.Value, now));
            }

            return periods;
        }
    }

    private void EndShared(LinkedListNode<TimeSpan> wait)
    {
        lock (_lock)
        {
            _running.Remove(wait);
            var period = new WaitPeriod(wait.Value, WaitPeriod.Now(time));
            if (period.Length < MinLongWait)
            {
                return;
            }

            while (_finished.Last is { Value: var last } && last.End >= period.Start)
            {
                period = last.Start < period.Start ? period with { Start = last.Start } : period;
                _finished.RemoveLast();
            }

            _finished.AddLast(period);
            if (_finished.Count > MaxPeriods)
            {
                _finished.RemoveFirst();
            }
        }
    }

    /// <summary>A running wait. Dispose it once.</summary>
    public readonly struct Scope : IDisposable
    {
        private readonly DatabaseWaits? _waits;
        private readonly RequestTimer? _request;
        private readonly LinkedListNode<TimeSpan>? _shared;

        internal Scope(DatabaseWaits waits, RequestTimer? request, LinkedListNode<TimeSpan>? shared)
        {
            _waits = waits;
            _request = request;
            _shared = shared;
        }

        public void Dispose()
        {
            _request?.EndWait();
            if (_shared is not null)
            {
                _waits!.EndShared(_shared);
            }
        }
    }
}
