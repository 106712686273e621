namespace Actors.Tallying;

/// <summary>What a scan leads to.</summary>
/// <param name="Next">The state to store before answering, or null when it stays as it is.</param>
internal sealed record VisitDecision(ScanDecision Answer, VisitState? Next);
