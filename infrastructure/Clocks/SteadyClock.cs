using Microsoft.Extensions.Internal;

namespace Actors;

/// <summary>
/// A clock that starts at the system's time and then never jumps. Give it to a library that measures durations by
/// subtracting dates. Its time must not be stored or shown, because it ignores every correction of the clock.
/// </summary>
public sealed class SteadyClock : TimeProvider, ISystemClock
{
    private readonly DateTimeOffset _startedAt = System.GetUtcNow();
    private readonly long _startTimestamp = System.GetTimestamp();

    private SteadyClock() { }

    public static SteadyClock Instance { get; } = new();

    DateTimeOffset ISystemClock.UtcNow => GetUtcNow();

    public override DateTimeOffset GetUtcNow() => _startedAt + GetElapsedTime(_startTimestamp);
}
