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

/// <summary>
/// A ticket to create, to change, or to move into a booking. A property that is null keeps its value.
/// </summary>
/// <param name="Id">
/// The certificate's UUID, which makes the command idempotent. A replaced one finds its replacement.
/// </param>
/// <param name="Name">The attendee's name. It cannot be removed, because that would hide a later transfer.</param>
/// <param name="Email">The attendee's own address, or an empty string to remove it.</param>
/// <param name="Change">
/// The type, block, note or barcodes. <see cref="Booking.None"/> takes it out of the booking.
/// </param>
/// <param name="IsTransfer">
/// Whether a new name or address means another person, who gets a new code. If null, what looks like another person is
/// rejected.
/// </param>
public sealed record BookedTicket(
    Guid Id,
    string? Name = null,
    string? Email = null,
    TicketChange? Change = null,
    bool? IsTransfer = null
)
{
    /// <summary>The new validity period, or null to keep it.</summary>
    internal OwnValidity? Validity { get; init; }
}
