namespace Actors.Tallying.Attendees;

/// <summary>The distinct visitors and the check-ins of one ticket type.</summary>
/// <param name="Type">The ID of the ticket type, or null for the certificates that have none.</param>
/// <param name="Visitors">Null if the period's visitors can no longer be counted.</param>
public sealed record TicketTypeVisits(string? Type, long? Visitors, long Entries);
