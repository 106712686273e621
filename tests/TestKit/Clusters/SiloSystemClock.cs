namespace Actors.TestKit;

/// <summary>
/// A real-time clock for Orleans' background work that can cancel all its timers. Orleans leaves some timers running
/// when a silo stops. Unless they are cancelled, they keep the whole silo in memory.
/// </summary>
internal sealed class SiloSystemClock : TimeProvider
{
    private readonly ConcurrentDictionary<Timer, bool> _timers = new();

    public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
    {
        var timer = new Timer(this, base.CreateTimer(callback, state, dueTime, period));
        _timers[timer] = true;
        return timer;
    }

    public void CancelTimers()
    {
        foreach (var timer in _timers.Keys)
        {
            timer.Dispose();
        }
    }

    private sealed class Timer(SiloSystemClock clock, ITimer inner) : ITimer
    {
        public bool Change(TimeSpan dueTime, TimeSpan period) => inner.Change(dueTime, period);

        public void Dispose()
        {
            clock._timers.TryRemove(this, out _);
            inner.Dispose();
        }

        public ValueTask DisposeAsync()
        {
            clock._timers.TryRemove(this, out _);
            return inner.DisposeAsync();
        }
    }
}
