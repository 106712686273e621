namespace Actors.Operations;

/// <summary>A problem of a queue or a periodic job in one process.</summary>
/// <param name="Job">The job's class name, as it appears in the process log.</param>
/// <param name="Since">When the problem began.</param>
/// <param name="Count">How many rounds or items failed.</param>
/// <param name="Error">The type of the last error. Its message may contain personal data and is only logged.</param>
internal sealed record JobProblem(string Job, JobProblemKind Kind, DateTimeOffset Since, long Count, string? Error);

/// <summary>What is wrong with a job. The numbers are stored: never renumber them.</summary>
internal enum JobProblemKind
{
    /// <summary>Several consecutive rounds have failed.</summary>
    Failing = 0,

    /// <summary>The current round has been running for too long.</summary>
    Stalled = 1,

    /// <summary>The job runs, but has skipped items.</summary>
    SkippedItems = 2,
}
