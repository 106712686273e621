namespace Actors.Tallying;

/// <summary>The outcome of an undo, kept so that a retry of the undo gets the same outcome.</summary>
public sealed record UndoResult(Guid EventId, ScanOutcome Outcome);
