namespace Actors.Tallying;

/// <summary>The result of applying the check-in rules to a scan.</summary>
/// <param name="Next">The new check-in state to store, or null if the scan does not change it.</param>
internal sealed record VisitDecision(ScanDecision Result, VisitState? Next);
