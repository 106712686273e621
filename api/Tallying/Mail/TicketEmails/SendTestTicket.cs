namespace Actors.Api.Tallying.Mail;

/// <summary>The request to send a test for a made-up attendee. The message is not saved.</summary>
/// <param name="To">One email address.</param>
public sealed record SendTestTicket(
    [property: Required, StringLength(254)] string To,
    [property: Required] TicketMessage Message
);
