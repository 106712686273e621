namespace Actors.Jobs;

/// <summary>What is wrong with a job. The numbers are stored: never renumber them.</summary>
public enum JobProblemKind
{
    /// <summary>Several consecutive runs have failed.</summary>
    Failing = 0,

    /// <summary>The current run is taking too long.</summary>
    Stalled = 1,

    /// <summary>The job runs, but has skipped items whose data is invalid.</summary>
    SkippedItems = 2,
}
