using System.Collections.Concurrent;

namespace Actors.ApiKit;

/// <summary>The real clock, except that a test can fire selected timers early.</summary>
internal sealed class TriggerClock : TimeProvider
{
    private readonly ConcurrentDictionary<Timer, TimeSpan> _dueTimes = new();

    public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
    {
        var timer = new Timer(this, base.CreateTimer(callback, state, dueTime, period));
        _dueTimes[timer] = dueTime;
        return timer;
    }

    /// <summary>Makes later calls to fire timers skip every timer that exists now, unless it is rescheduled.</summary>
    public void IgnoreExistingTimers() => _dueTimes.Clear();

    /// <summary>
    /// Waits until a timer with exactly this delay exists, and then fires every timer with that delay once.
    /// </summary>
    public Task FireTimersAsync(TimeSpan dueTime) => FireTimersAsync(due => due == dueTime);

    /// <summary>Waits until a timer's delay matches the predicate, and then fires every matching timer once.</summary>
    public async Task FireTimersAsync(Predicate<TimeSpan> matches)
    {
        List<Timer> timers = [];
        await Eventually.TrueAsync(() =>
        {
            timers = [.. _dueTimes.Where(pair => matches(pair.Value)).Select(pair => pair.Key)];
            return timers.Count > 0;
        });
        timers.ForEach(timer => timer.Change(TimeSpan.Zero, Timeout.InfiniteTimeSpan));
    }

    private sealed class Timer(TriggerClock clock, ITimer inner) : ITimer
    {
        private readonly Lock _lock = new();

        public bool Change(TimeSpan dueTime, TimeSpan period)
        {
            // Record the due time and reschedule the timer under one lock. Otherwise, a test could trigger the timer
            // between the two steps, and the rescheduling would cancel that trigger.
            lock (_lock)
            {
                clock._dueTimes[this] = dueTime;
                return inner.Change(dueTime, period);
            }
        }

        public void Dispose()
        {
            clock._dueTimes.TryRemove(this, out _);
            inner.Dispose();
        }

        public ValueTask DisposeAsync()
        {
            clock._dueTimes.TryRemove(this, out _);
            return inner.DisposeAsync();
        }
    }
}
