namespace Actors.TestKit;

/// <summary>
/// The clock for Orleans reminders. It wraps the test clock, but runs timer callbacks on the thread pool to avoid a
/// hang. Orleans loops on Task.Delay until a reminder is due, and a delay under 1 ms returns immediately. If that loop
/// ran on the test's thread, the test could never advance the clock to end it.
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
