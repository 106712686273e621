namespace Actors.Tallying;

/// <summary>What an event that takes something back was answered.</summary>
public sealed record UndoAnswer(Guid EventId, ScanOutcome Outcome);
