namespace Actors;

/// <summary>A sliding window count of failed attempts, estimated from two consecutive fixed windows.</summary>
/// <param name="Before">The count in the previous window.</param>
/// <param name="Now">The count in the current window.</param>
/// <param name="Elapsed">The fraction of the current window that has elapsed, from 0 to 1.</param>
[GenerateSerializer, Immutable, Alias("actors.limits.attempt-tally")]
public sealed record AttemptTally(int Before, int Now, double Elapsed)
{
    /// <summary>The estimated count in the sliding window, assuming that attempts were evenly distributed.</summary>
    public double Value => (Before * (1 - Elapsed)) + Now;

    /// <summary>Returns the time until <see cref="Value"/> drops below the limit, measured in windows.</summary>
    public double WindowsUntilBelow(int limit) =>
        Now < limit
            ? Math.Max(0, 1 - ((limit - Now) / (double)Math.Max(1, Before)) - Elapsed)
            : 1 - Elapsed + Math.Max(0, 1 - (limit / (double)Now));
}
