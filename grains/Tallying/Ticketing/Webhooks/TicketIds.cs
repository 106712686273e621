namespace Actors.Tallying.Ticketing;

/// <summary>A ticket or pass. Fetch it from <c>/api/campaigns/{campaign}/certificates/{certificate}</c>.</summary>
/// <param name="Certificate">The UUID of the certificate.</param>
/// <param name="Campaign">The slug of its campaign.</param>
/// <param name="Ticket">The UUID of the ticket's first certificate, which replacements and transfers keep.</param>
public sealed record TicketIds(Guid Certificate, string Campaign, Guid Ticket);
