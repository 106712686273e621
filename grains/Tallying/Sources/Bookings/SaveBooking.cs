namespace Actors.Tallying.Sources;

/// <summary>The command that adds or changes a booking. Tickets that it does not list stay in the booking.</summary>
/// <param name="Reference">Identifies the booking. If it is empty, the buyer does.</param>
/// <param name="BuyerName">Null keeps the name, and an empty string removes it.</param>
/// <param name="BuyerEmail">Null keeps the address, and an empty string removes it.</param>
/// <param name="Send">
/// Whether to email the tickets that have not been sent to their current address. The campaign needs a saved message.
/// </param>
public sealed record SaveBooking(
    string Campaign,
    string Reference,
    string? BuyerName,
    string? BuyerEmail,
    IReadOnlyList<BookedTicket> Tickets,
    bool Send = false
);

/// <summary>A ticket to create, to change, or to move into a booking.</summary>
/// <param name="Id">
/// The certificate's UUID, which makes the command idempotent. A replaced one finds its replacement.
/// </param>
/// <param name="Edit">What to set. The name cannot be removed, because that would hide a later transfer.</param>
/// <param name="IsTransfer">
/// Whether a new name or address means another person, who gets a new code. If null, what looks like another person is
/// rejected.
/// </param>
public sealed record BookedTicket(Guid Id, TicketEdit Edit, bool? IsTransfer = null);
