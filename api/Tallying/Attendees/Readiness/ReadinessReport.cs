namespace Actors.Api.Tallying.Attendees;

/// <summary>The result of the readiness check.</summary>
/// <param name="Tickets">The number of tickets that were checked. It is 0 once the event is over.</param>
internal sealed record ReadinessReport(EntryRules Rules, int Tickets, IReadOnlyList<ReadinessFinding> Findings);
