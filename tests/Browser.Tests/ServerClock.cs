namespace Actors.Browser.Tests;

/// <summary>
/// A running wall clock that starts at the beginning of the current rate-limit window. Midnight is a window boundary
/// too, so a test that is shorter than a window crosses neither. Timers run in real time.
/// </summary>
internal sealed class ServerClock : TimeProvider
{
    private long _offsetTicks = -(System.GetUtcNow().Ticks % AttemptTable.Window.Ticks);

    public override DateTimeOffset GetUtcNow() => base.GetUtcNow().AddTicks(Interlocked.Read(ref _offsetTicks));

    public void Advance(TimeSpan time) => Interlocked.Add(ref _offsetTicks, time.Ticks);
}
