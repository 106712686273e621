namespace Actors.Operations;

/// <summary>Joins slow requests into periods of <see cref="Slowness"/>. It has one writer.</summary>
public sealed class SlownessTracker(TimeProvider time)
{
    /// <summary>Fewer can be the first requests after a start, or those of a phone with a bad connection.</summary>
    private const int MinCount = 3;
    private const int MaxOperations = 5;

    private static readonly TimeSpan s_maxPause = TimeSpan.FromMinutes(1);

    /// <summary>How long a period is reported after it was last extended.</summary>
    private static readonly TimeSpan s_hold = TimeSpan.FromSeconds(75);

    private volatile Entry? _latest;

    /// <summary>The period that is going on or has just ended, or null.</summary>
    public Slowness? Current =>
        _latest is { Period.Count: >= MinCount } latest && time.GetElapsedTime(latest.Timestamp) < s_hold
            ? latest.Period
            : null;

    public void Add(Slowness added)
    {
        if (_latest is { Period: var earlier } && (added.Since - earlier.Until) < s_maxPause)
        {
            added = new Slowness(
                earlier.Since,
                added.Until,
                earlier.Count + added.Count,
                Math.Max(earlier.LongestSeconds, added.LongestSeconds),
                earlier.TotalSeconds + added.TotalSeconds,
                earlier.DatabaseSeconds + added.DatabaseSeconds,
                earlier.IsIncomplete || added.IsIncomplete,
                [.. earlier.Operations.Union(added.Operations, StringComparer.Ordinal)]
            );
        }

        _latest = new Entry(added with { Operations = [.. added.Operations.Take(MaxOperations)] }, time.GetTimestamp());
    }

    private sealed record Entry(Slowness Period, long Timestamp);
}
