namespace Actors.TestKit;

/// <summary>
/// Wraps the test clock for Orleans reminders, and runs their timer callbacks on the thread pool. This avoids an
/// endless loop: Orleans repeats Task.Delay until a reminder is due, and a delay under 1 ms completes immediately. If
/// that loop ran on the thread that advances the clock, the clock would never reach the due time.
/// </summary>
internal sealed class ReminderClock(TimeProvider inner) : TimeProvider
{
    /// <summary>The state object that distinguishes reminder timers from the test clock's other timers.</summary>
    public static object TimerState { get; } = new();

    public override long TimestampFrequency => inner.TimestampFrequency;

    public override TimeZoneInfo LocalTimeZone => inner.LocalTimeZone;

    public override DateTimeOffset GetUtcNow() => inner.GetUtcNow();

    public override long GetTimestamp() => inner.GetTimestamp();

    public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period) =>
        inner.CreateTimer(
            _ => ThreadPool.QueueUserWorkItem(queued => callback(queued), state),
            TimerState,
            dueTime,
            period
        );
}
