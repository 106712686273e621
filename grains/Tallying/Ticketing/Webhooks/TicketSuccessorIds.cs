namespace Actors.Tallying.Ticketing;

/// <summary>A ticket or pass that continues with a new certificate.</summary>
/// <param name="Certificate">The UUID of the former certificate, which is revoked.</param>
/// <param name="Campaign">The slug of its campaign.</param>
/// <param name="Ticket">The UUID of the ticket's first certificate, which replacements and transfers keep.</param>
/// <param name="Successor">The UUID of the new certificate.</param>
public sealed record TicketSuccessorIds(Guid Certificate, string Campaign, Guid Ticket, Guid Successor);
