namespace Actors.Jobs;

/// <summary>What is wrong with a job. The numbers are stored: never renumber them.</summary>
public enum JobProblemKind
{
    /// <summary>Several consecutive rounds have failed.</summary>
    Failing = 0,

    /// <summary>The current round has been running for too long.</summary>
    Stalled = 1,

    /// <summary>The job runs, but has skipped items.</summary>
    SkippedItems = 2,
}
