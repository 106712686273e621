namespace Actors;

/// <summary>
/// The number of recent wrong guesses. They are counted in fixed ten-minute windows. The current and the previous
/// window are combined to estimate the count for the last ten minutes.
/// </summary>
/// <param name="Before">The count in the previous window.</param>
/// <param name="Now">The count in the current window.</param>
/// <param name="Elapsed">The fraction of the current window that has elapsed, from 0 to 1.</param>
[GenerateSerializer, Immutable, Alias("actors.limits.attempt-tally")]
public sealed record AttemptTally(int Before, int Now, double Elapsed)
{
    /// <summary>
    /// The estimated count for the last ten minutes. It assumes that the previous window's attempts were spread evenly.
    /// </summary>
    public double EstimatedCount => (Before * (1 - Elapsed)) + Now;

    /// <summary>
    /// Returns how long it takes until <see cref="EstimatedCount"/> drops below the limit. The unit is ten-minute windows, so
    /// 0.5 means five minutes.
    /// </summary>
    public double GetWindowsUntilBelow(int limit) =>
        Now < limit
            ? Math.Max(0, 1 - ((limit - Now) / (double)Math.Max(1, Before)) - Elapsed)
            : 1 - Elapsed + Math.Max(0, 1 - (limit / (double)Now));
}
