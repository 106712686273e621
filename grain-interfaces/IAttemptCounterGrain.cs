namespace Actors;

/// <summary>Counts the wrong guesses of some guessers for all servers of a cluster. In memory alone: what a silo's death forgets, a guesser gains once.</summary>
[Alias("actors.limits.attempt-counter")]
public interface IAttemptCounterGrain : IGrainWithStringKey
{
    [ReadOnly, Alias("count")]
    Task<AttemptTally> CountAsync(string guesser);

    [Alias("add")]
    Task AddAsync(string guesser);
}

/// <summary>A sliding count: that of the window before, fading out, and that of this window.</summary>
/// <param name="Elapsed">The part of this window that has passed, 0 to 1.</param>
[GenerateSerializer, Immutable, Alias("actors.limits.attempt-tally")]
public sealed record AttemptTally(int Before, int Now, double Elapsed)
{
    /// <summary>Wrong guesses of late, as if spread evenly over each window.</summary>
    public double Value => (Before * (1 - Elapsed)) + Now;

    /// <summary>How many windows must pass until the count is below the limit.</summary>
    public double WindowsUntilBelow(int limit) =>
        Now < limit
            ? Math.Max(0, 1 - ((limit - Now) / (double)Math.Max(1, Before)) - Elapsed)
            : 1 - Elapsed + Math.Max(0, 1 - (limit / (double)Now));
}
