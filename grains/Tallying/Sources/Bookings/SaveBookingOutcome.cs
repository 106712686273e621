namespace Actors.Tallying.Sources;

/// <summary>The result of <see cref="SaveBooking"/>.</summary>
public abstract record SaveBookingOutcome
{
    /// <summary>The booking and its emails are stored.</summary>
    /// <param name="Tickets">All its valid and blocked tickets.</param>
    /// <param name="SentTickets">For how many tickets an email was requested.</param>
    public sealed record Saved(Booking Booking, ImmutableArray<CertificateInfo> Tickets, bool IsNew, int SentTickets)
        : SaveBookingOutcome;

    /// <summary>The command has neither a reference nor a buyer.</summary>
    public sealed record Unidentified : SaveBookingOutcome;

    /// <summary>A new booking has no ticket, a ticket is listed twice, or there are too many.</summary>
    public sealed record InvalidTicketList : SaveBookingOutcome;

    /// <summary>A ticket seems to go to another person, and the command does not say whether it does.</summary>
    public sealed record HolderUnclear(Guid Ticket) : SaveBookingOutcome;

    /// <summary>A ticket could not be saved. After a concurrent change, earlier tickets may have been.</summary>
    public sealed record TicketRejected(SaveCertificateStatus Status) : SaveBookingOutcome;
}
