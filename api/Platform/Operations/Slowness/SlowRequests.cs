namespace Actors.Api.Operations;

/// <summary>Collects the slow requests until <see cref="SlowRequestReporter"/> takes them.</summary>
internal sealed class SlowRequests(LimitsOptions limits, TimeProvider time)
{
    private const int MaxKept = 1_000;

    private readonly Lock _lock = new();
    private List<SlowRequest> _kept = [];
    private int _count;

    /// <summary>Stops the timer, and returns whether its request was slow.</summary>
    public bool StopAndCheck(RequestTimer timer)
    {
        timer.Stop();
        return timer.Period.Length >= limits.SlowAfter && !timer.IsLongRunning;
    }

    /// <param name="operation">A route template or a hub method. It must hold no user's value.</param>
    public void Add(string operation, RequestTimer timer)
    {
        lock (_lock)
        {
            _count++;
            if (_kept.Count < MaxKept)
            {
                _kept.Add(new SlowRequest(operation, timer, time.GetUtcNow()));
            }
        }
    }

    /// <summary>Returns the first of the requests since the last call, and the number of all.</summary>
    public (List<SlowRequest> Kept, int Count) Take()
    {
        lock (_lock)
        {
            var taken = (_kept, _count);
            _kept = [];
            _count = 0;
            return taken;
        }
    }
}

/// <summary>A request that took longer than <see cref="LimitsOptions.SlowAfter"/>.</summary>
internal sealed record SlowRequest(string Operation, RequestTimer Timer, DateTimeOffset EndedAt)
{
    public TimeSpan Duration => Timer.Period.Length;
}
