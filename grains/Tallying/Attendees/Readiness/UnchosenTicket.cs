namespace Actors.Tallying.Attendees;

/// <summary>A ticket without a session, whose scope is <see cref="SessionScope.NotChosen"/>.</summary>
public sealed record UnchosenTicket(Guid Certificate, string? TicketType);
