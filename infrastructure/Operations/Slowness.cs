namespace Actors.Operations;

/// <summary>Slow requests of one API process that followed each other with pauses of less than a minute.</summary>
/// <param name="Since">When the first one began.</param>
/// <param name="Until">When the last one was answered.</param>
/// <param name="TotalSeconds">The sum of their durations. If there are very many, it covers only a sample.</param>
/// <param name="DatabaseSeconds">The part of that sum in which they waited for the database.</param>
/// <param name="IsIncomplete">Whether a silo did not report its waits, so that part may be larger.</param>
/// <param name="Operations">Up to five of their route templates or hub methods.</param>
public sealed record Slowness(
    DateTimeOffset Since,
    DateTimeOffset Until,
    int Count,
    double LongestSeconds,
    double TotalSeconds,
    double DatabaseSeconds,
    bool IsIncomplete,
    IReadOnlyList<string> Operations
);
