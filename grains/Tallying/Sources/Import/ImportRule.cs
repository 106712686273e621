namespace Actors.Tallying.Sources;

/// <summary>One step of planning. It reads the draft, and returns new versions of the rows that it decides.</summary>
/// <remarks>
/// Each row is recorded before the next is requested, so a ticket that a rule has just given away is no longer free.
/// </remarks>
internal delegate IEnumerable<PlannedRow> ImportRule(PlanDraft draft);
