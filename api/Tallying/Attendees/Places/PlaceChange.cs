namespace Actors.Api.Tallying.Attendees;

/// <summary>What a form is about to do to one ticket, as far as it can take a place.</summary>
/// <param name="Certificate">The ticket's certificate, or null for a new ticket.</param>
/// <param name="Reinstates">Whether a revoked ticket becomes valid again.</param>
public sealed record PlaceChange(Guid? Certificate, TicketEdit Edit, bool Reinstates = false);
