namespace Actors.Browser.Tests;

/// <summary>
/// A running clock that starts at the beginning of the current rate-limit window. A test that is shorter than a window
/// therefore never crosses into the next window or the next day. Timers run in real time.
/// </summary>
internal sealed class ServerClock : TimeProvider
{
    private long _offsetTicks = -(System.GetUtcNow().Ticks % AttemptTable.Window.Ticks);

    public override DateTimeOffset GetUtcNow() => base.GetUtcNow().AddTicks(Interlocked.Read(ref _offsetTicks));

    public void Advance(TimeSpan time) => Interlocked.Add(ref _offsetTicks, time.Ticks);
}
