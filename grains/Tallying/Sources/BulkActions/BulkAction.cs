namespace Actors.Tallying.Sources;

/// <summary>A staff action on a fixed selection of tickets.</summary>
/// <param name="Id">A random ID. The IDs of staff scans are derived from it, so readers must not learn it.</param>
public sealed record BulkAction(
    Guid Id,
    string Campaign,
    BulkCommand Command,
    DateTimeOffset RequestedAt,
    bool IsFinished = false
);
