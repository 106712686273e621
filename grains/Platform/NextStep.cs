namespace Actors;

/// <summary>What follows a step of a <see cref="DurableWorkGrain{TIntent}"/>.</summary>
public enum NextStep
{
    /// <summary>The work has ended.</summary>
    None,

    /// <summary>The next step runs in the background, after the calls that are waiting for the grain.</summary>
    Now,

    /// <summary>Only failed items remain, so the next step waits for the reminder.</summary>
    Later,
}
