namespace Actors.Browser.Tests;

/// <summary>
/// A clock for the API that starts at the beginning of the current rate-limit window and then runs at normal speed.
/// This keeps a short test from crossing into the next window or the next day. Timers are not affected.
/// </summary>
internal sealed class ServerClock : TimeProvider
{
    private long _offsetTicks = -(System.GetUtcNow().Ticks % AttemptTable.WindowLength.Ticks);

    public override DateTimeOffset GetUtcNow() => base.GetUtcNow().AddTicks(Interlocked.Read(ref _offsetTicks));

    public void Advance(TimeSpan time) => Interlocked.Add(ref _offsetTicks, time.Ticks);
}
