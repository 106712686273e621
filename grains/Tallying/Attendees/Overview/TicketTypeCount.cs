namespace Actors.Tallying.Attendees;

/// <summary>The attendance of one ticket type.</summary>
/// <param name="Type">The ID of the ticket type, or null for the certificates that have none.</param>
/// <param name="Expected">The number of attendees who may enter or have entered.</param>
public sealed record TicketTypeCount(string? Type, long Expected, long CheckedIn);
