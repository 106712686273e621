namespace Actors.Api.Tallying.Sources;

/// <summary>The result of a bulk action. Each selected attendee is counted exactly once.</summary>
/// <param name="Done">The number of attendees to whom the action was applied.</param>
/// <param name="Unchanged">The number of attendees who were already in the requested state.</param>
/// <param name="Refused">The number of all others.</param>
/// <param name="Refusals">The first 1,000 of those.</param>
public sealed record BulkActionResult(int Done, int Unchanged, int Refused, IReadOnlyList<BulkRefusal> Refusals);
