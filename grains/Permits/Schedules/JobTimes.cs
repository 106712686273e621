namespace Actors.Permits;

/// <summary>The times of one run of a job.</summary>
/// <param name="Due">
/// When it was due, and then the later runs that it makes up for. A run on demand is due at once.
/// </param>
/// <param name="LastSuccess">When the last successful run started, or null if there was none.</param>
/// <param name="LastDue">The last of the times at which that run was due.</param>
internal sealed record JobTimes(
    DateTimeOffset Started,
    IReadOnlyList<DateTimeOffset> Due,
    DateTimeOffset? LastSuccess,
    DateTimeOffset? LastDue
);
