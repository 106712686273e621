namespace Actors.Api.Tallying.Mail;

/// <summary>The request to write to attendees. The email contains no ticket.</summary>
/// <param name="Audience">The attendees to write to, or null for all.</param>
public sealed record SendAttendeeMessage([property: Required] TicketMessage Message, MessageAudience? Audience = null);
