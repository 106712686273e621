namespace Actors.Tallying.Ticketing;

/// <summary>Whom a ticket is for. The name and the address are the attendee's own, or empty strings.</summary>
public sealed record TicketOwner(string Name, string Email = "", Booking? Booking = null)
{
    /// <inheritdoc cref="TicketHolder.GetRecipient"/>
    public string Recipient => TicketHolder.GetRecipient(Email, Booking);

    /// <summary>The attendee's name, or else the buyer's.</summary>
    internal string ShownName => Name.Length > 0 ? Name : Booking?.BuyerName ?? "";

    /// <summary>Whether the attendee is the buyer. A child can have the buyer's address, but not the name.</summary>
    public bool IsBuyer
    {
        get
        {
            if (Booking is not { BuyerName: not "" } booking)
            {
                return Email.Length > 0 && Email.Equals(Booking?.BuyerEmail, StringComparison.OrdinalIgnoreCase);
            }

            return NameKey.AreSame(Name, booking.BuyerName);
        }
    }

    public static TicketOwner From(CertificateInfo ticket) => new(ticket.NameOrEmpty, ticket.Email, ticket.Booking);

    /// <summary>Returns whether the other has this name, and either this address or none.</summary>
    internal bool IsSamePersonAs(TicketOwner other) =>
        NameKey.From(Name) == NameKey.From(other.Name)
        && (other.Email.Length == 0 || other.Email.Equals(Recipient, StringComparison.OrdinalIgnoreCase));
}
