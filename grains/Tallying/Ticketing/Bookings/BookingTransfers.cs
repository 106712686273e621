namespace Actors.Tallying.Ticketing;

/// <summary>Reads what <see cref="BookingRules.Transfer"/> needs to choose a transferred ticket's booking.</summary>
internal sealed class BookingTransfers(TicketStore ticketStore, TicketOriginStore origins)
{
    public async Task<Booking> ChooseBookingAsync(
        CertificateInfo current,
        AcceptedTransfer newHolder,
        CancellationToken cancellationToken
    )
    {
        var certificates = await ticketStore.ListCertificatesAsync(current.TicketId, cancellationToken);
        TicketOwner[] former = [.. certificates.Select(TicketOwner.From)];
        var person = TicketHolder.Read(newHolder.Data, newHolder.Metadata);
        var next = new TicketOwner(person.Name.Full, person.Email, newHolder.Ticket.Booking);
        var isSignUp =
            (next.Booking ?? current.Booking) is { } booking
            && await origins.IsSignUpBookingAsync(current.Campaign, booking.Id, cancellationToken);
        return BookingRules.Transfer(next, former, isSignUp);
    }
}
