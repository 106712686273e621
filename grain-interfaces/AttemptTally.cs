namespace Actors;

/// <summary>
/// The number of recent failed attempts. It is counted in fixed ten-minute windows, and the last two windows are
/// combined to estimate a sliding window.
/// </summary>
/// <param name="Before">The count in the previous window.</param>
/// <param name="Now">The count in the current window.</param>
/// <param name="Elapsed">The fraction of the current window that has elapsed, from 0 to 1.</param>
[GenerateSerializer, Immutable, Alias("actors.limits.attempt-tally")]
public sealed record AttemptTally(int Before, int Now, double Elapsed)
{
    /// <summary>The estimated count in the sliding window, assuming that attempts were evenly distributed.</summary>
    public double Value => (Before * (1 - Elapsed)) + Now;

    /// <summary>
    /// Returns how long it takes until <see cref="Value"/> drops below the limit, as a multiple of the window length.
    /// </summary>
    public double WindowsUntilBelow(int limit) =>
        Now < limit
            ? Math.Max(0, 1 - ((limit - Now) / (double)Math.Max(1, Before)) - Elapsed)
            : 1 - Elapsed + Math.Max(0, 1 - (limit / (double)Now));
}
