namespace Actors.Browser.Tests;

/// <summary>
/// A clock that runs at normal speed, but is set back to the start of the current rate-limit window. A short test
/// therefore never crosses into the next window or the next day. Timers run in real time.
/// </summary>
internal sealed class ServerClock : TimeProvider
{
    private long _offsetTicks = -(System.GetUtcNow().Ticks % AttemptTable.Window.Ticks);

    public override DateTimeOffset GetUtcNow() => base.GetUtcNow().AddTicks(Interlocked.Read(ref _offsetTicks));

    public void Advance(TimeSpan time) => Interlocked.Add(ref _offsetTicks, time.Ticks);
}
