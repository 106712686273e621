namespace Actors.Jobs;

/// <summary>What is wrong with a job.</summary>
/// <remarks>The values are stored, so do not renumber them.</remarks>
public enum JobProblemKind
{
    /// <summary>Several consecutive runs have failed.</summary>
    Failing = 0,

    /// <summary>The current run is taking too long.</summary>
    Stalled = 1,

    /// <summary>The job runs, but has skipped items whose data is invalid.</summary>
    SkippedItems = 2,
}
