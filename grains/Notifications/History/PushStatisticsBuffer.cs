namespace Actors.Notifications;

/// <summary>
/// Buffers this process's statistics on push service responses until they are sent to
/// <see cref="IPushStatisticsGrain"/>. Statistics that are still buffered when the process exits are lost.
/// </summary>
internal sealed class PushStatisticsBuffer(TimeProvider time)
{
    private readonly Lock _lock = new();
    private readonly Dictionary<(string Service, DateTimeOffset Hour, int Status), PushResponseStats> _totals = [];

    public void Add(string service, int status, TimeSpan duration)
    {
        var now = time.GetUtcNow();
        var hour = new DateTimeOffset(now.Ticks - now.Ticks % TimeSpan.TicksPerHour, TimeSpan.Zero);
        Add([new PushResponseStats(service, hour, status, Count: 1, duration, duration)]);
    }

    /// <summary>Merges entries into the buffer. Also used to put back entries that could not be published.</summary>
    public void Add(ImmutableArray<PushResponseStats> entries)
    {
        lock (_lock)
        {
            foreach (var entry in entries)
            {
                var key = (entry.Service, entry.Hour, entry.Status);
                _totals[key] = _totals.TryGetValue(key, out var sum) ? PushResponseTotals.Merge(sum, entry) : entry;
            }
        }
    }

    /// <summary>Returns all entries and clears the buffer.</summary>
    public ImmutableArray<PushResponseStats> Drain()
    {
        lock (_lock)
        {
            ImmutableArray<PushResponseStats> taken = [.. _totals.Values];
            _totals.Clear();
            return taken;
        }
    }
}
