using Microsoft.Extensions.Time.Testing;

namespace Actors.TestKit;

/// <summary>
/// A fake clock that exposes its pending timers. A test can wait for a recurring task to finish by waiting for its next
/// timer to appear. If the clock jumps over several periods of a periodic timer, the timer fires only once.
/// </summary>
public sealed class TestClock() : FakeTimeProvider(new DateTimeOffset(2026, 1, 5, 8, 0, 0, TimeSpan.Zero))
{
    private readonly ConcurrentDictionary<Timer, DateTimeOffset> _dueTimes = new();

    /// <summary>Returns whether a timer is due at this time, allowing for Task.Delay's rounding to 1 ms.</summary>
    /// <param name="state">If given, only timers that were created with this state count.</param>
    public bool HasTimerDueAt(DateTimeOffset time, object? state = null) =>
        _dueTimes.Any(timer =>
            (state is null || timer.Key.State == state) && timer.Value <= time && timer.Value > time.AddMilliseconds(-1)
        );

    /// <inheritdoc/>
    public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
    {
        var timer = new Timer(this, callback, state);
        timer.Change(dueTime, period);
        return timer;
    }

    private sealed class Timer : ITimer
    {
        private readonly TestClock _clock;
        private readonly ITimer _inner;
        private TimeSpan _period;
        private int _changeCount;

        public Timer(TestClock clock, TimerCallback callback, object? state)
        {
            _clock = clock;
            State = state;
            _inner = clock.CreateInnerTimer(_ =>
            {
                if (_period > TimeSpan.Zero)
                {
                    Change(_period, _period);
                }

                callback(state);
            });
        }

        public object? State { get; }

        public bool Change(TimeSpan dueTime, TimeSpan period)
        {
            _period = period;
            var change = Interlocked.Increment(ref _changeCount);
            var due = dueTime == Timeout.InfiniteTimeSpan ? DateTimeOffset.MaxValue : _clock.GetUtcNow() + dueTime;
            var isChanged = _inner.Change(dueTime, Timeout.InfiniteTimeSpan);

            // Publish the due time only after the timer is set, because a test advances the clock as soon as it sees
            // it. Skip this if a later Change call has already published a newer due time.
            if (change == Volatile.Read(ref _changeCount))
            {
                _clock._dueTimes[this] = due;
            }

            return isChanged;
        }

        public void Dispose()
        {
            Interlocked.Increment(ref _changeCount);
            _clock._dueTimes.TryRemove(this, out _);
            _inner.Dispose();
        }

        public ValueTask DisposeAsync()
        {
            Dispose();
            return ValueTask.CompletedTask;
        }
    }

    private ITimer CreateInnerTimer(TimerCallback callback) =>
        base.CreateTimer(callback, state: null, Timeout.InfiniteTimeSpan, Timeout.InfiniteTimeSpan);
}
