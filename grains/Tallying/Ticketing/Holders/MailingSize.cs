namespace Actors.Tallying.Ticketing;

/// <summary>A number of tickets, and of the emails that carry them. An invalid address gets no email.</summary>
public sealed record MailingSize(int Tickets, int Emails);
