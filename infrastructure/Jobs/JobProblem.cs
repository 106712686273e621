namespace Actors.Jobs;

/// <summary>A problem of a queue or a periodic job in one process.</summary>
/// <param name="Job">The job's class name, as it appears in the process log.</param>
/// <param name="Since">When the problem began.</param>
/// <param name="Count">How many rounds or items failed.</param>
/// <param name="Error">The type of the last error. Its message may contain personal data and is only logged.</param>
public sealed record JobProblem(string Job, JobProblemKind Kind, DateTimeOffset Since, long Count, string? Error);
