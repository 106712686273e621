namespace Actors.Api.Tallying.Sources;

/// <summary>The import that can be undone: the campaign's latest one that changed something.</summary>
/// <param name="ExpiresAt">From this time on, it can no longer be undone.</param>
/// <param name="UndoStarted">Whether an undo has started. It may be running, interrupted or finished.</param>
/// <param name="Undone">Whether an undo has finished.</param>
public sealed record LatestImport(
    Guid Id,
    DateTimeOffset StartedAt,
    DateTimeOffset ExpiresAt,
    bool UndoStarted,
    bool Undone
);
