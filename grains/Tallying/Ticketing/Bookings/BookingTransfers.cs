namespace Actors.Tallying.Ticketing;

/// <summary>Reads what <see cref="BookingRules.Transfer"/> needs to choose a transferred ticket's booking.</summary>
internal sealed class BookingTransfers(TicketStore ticketStore, TicketOriginStore origins)
{
    /// <param name="replacement">The new certificate's UUID. It must already be recorded as the replacement.</param>
    public async Task<Booking> ChooseBookingAsync(
        CertificateInfo current,
        Guid replacement,
        SaveCertificate newHolder,
        CancellationToken cancellationToken
    )
    {
        var replaced = await ticketStore.ListReplacedAsync(replacement, cancellationToken);
        TicketOwner[] former = [.. replaced.OrderBy(ticket => ticket.Id == current.Id).Select(TicketOwner.From)];
        var person = TicketHolder.Read(newHolder.Data, newHolder.Metadata);
        var next = new TicketOwner(person.Name.Full, person.Email, newHolder.Ticket?.Booking);
        var isSignUp =
            (next.Booking ?? current.Booking) is { } booking
            && await origins.IsSignUpBookingAsync(current.Campaign, booking.Id, cancellationToken);
        return BookingRules.Transfer(next, former, isSignUp);
    }
}
