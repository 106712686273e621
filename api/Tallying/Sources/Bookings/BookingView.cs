namespace Actors.Api.Tallying.Sources;

/// <summary>A booking with its unrevoked tickets. Missing details are empty strings.</summary>
/// <param name="HasMore">
/// Whether the booking has more than the 100 listed tickets. Only an import can change it then.
/// </param>
public sealed record BookingView(
    Guid Id,
    string Reference,
    string BuyerName,
    string BuyerEmail,
    IReadOnlyList<BookedTicketView> Tickets,
    bool HasMore
)
{
    /// <summary>After a save, the number of tickets for which it requested an email. Otherwise null.</summary>
    public int? SentTickets { get; init; }

    internal static BookingView From(Booking booking, ImmutableArray<CertificateInfo> tickets) =>
        new(
            booking.Id,
            booking.Reference,
            booking.BuyerName,
            booking.BuyerEmail,
            [
                .. tickets
                    .Take(BookingRules.MaxTickets)
                    .Select(ticket => new BookedTicketView(
                        ticket.Id,
                        ticket.NameOrEmpty,
                        ticket.Email,
                        ticket.Type,
                        ticket.SessionId,
                        SessionScopes.Format(ticket.Scope)
                    )),
            ],
            tickets.Length > BookingRules.MaxTickets
        );
}

/// <summary>A ticket of a booking. The name and the address are the attendee's own, or empty strings.</summary>
/// <param name="Id">The certificate's UUID.</param>
/// <param name="Sessions">Without a session, <c>every</c> or <c>any</c>. Null if no one has chosen.</param>
public sealed record BookedTicketView(
    Guid Id,
    string Name,
    string Email,
    string? Type,
    Guid? SessionId = null,
    string? Sessions = null
);
