namespace Actors.TestKit;

/// <summary>
/// Wraps the test clock for Orleans reminders, and runs their timer callbacks on the thread pool. Reminders call
/// Task.Delay, which truncates to milliseconds, in a loop until the due time has passed. On the thread that advances
/// the clock, that loop would never end.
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
