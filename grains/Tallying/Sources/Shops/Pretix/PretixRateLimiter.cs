namespace Actors.Tallying.Sources;

/// <summary>
/// Keeps each device below the 360 requests a minute that pretix.eu allows, with a burst of 50 and then five a second.
/// A device belongs to one grain, so counting in each silo is enough.
/// </summary>
internal sealed class PretixRateLimiter(TimeProvider time)
{
    private static readonly TimeSpan s_interval = TimeSpan.FromMilliseconds(200);
    private static readonly TimeSpan s_burst = 50 * s_interval;

    private readonly Lock _lock = new();
    private readonly Dictionary<string, TimeSpan> _refilledAt = [];
    private readonly Dictionary<string, TimeSpan> _pausedUntil = [];
    private readonly long _startTimestamp = time.GetTimestamp();

    /// <summary>Deadlines count from the start, so that a correction of the clock does not move them.</summary>
    private TimeSpan Elapsed => time.GetElapsedTime(_startTimestamp);

    /// <summary>Counts a request, and returns how long it must wait.</summary>
    public TimeSpan Reserve(string device)
    {
        lock (_lock)
        {
            var used = GetRemaining(_refilledAt, device) + s_interval;
            _refilledAt[device] = Elapsed + used;
            return used > s_burst ? used - s_burst : TimeSpan.Zero;
        }
    }

    /// <summary>Applies Retry-After to all of a device's requests. pretix may ban a client that ignores it.</summary>
    public void Pause(string device, TimeSpan pause)
    {
        lock (_lock)
        {
            _pausedUntil[device] = Elapsed + pause;
        }
    }

    public void ThrowIfPaused(string device)
    {
        lock (_lock)
        {
            var remaining = GetRemaining(_pausedUntil, device);
            if (remaining > TimeSpan.Zero)
            {
                throw new ShopException(ShopFailure.RateLimited, remaining);
            }
        }
    }

    /// <summary>Also removes the deadlines that have passed, so that only busy devices take memory.</summary>
    private TimeSpan GetRemaining(Dictionary<string, TimeSpan> deadlines, string device)
    {
        var now = Elapsed;
        foreach (var passed in deadlines.Where(deadline => deadline.Value <= now))
        {
            deadlines.Remove(passed.Key);
        }

        return deadlines.GetValueOrDefault(device, now) - now;
    }
}
