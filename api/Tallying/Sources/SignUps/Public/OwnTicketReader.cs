namespace Actors.Api.Tallying.Sources;

/// <summary>Finds the tickets that an attendee may open or cancel with a link.</summary>
internal sealed class OwnTicketReader(BookingStore bookings)
{
    /// <summary>A guest's ticket that has an address of its own is in the booking, but is left out here.</summary>
    public async Task<IReadOnlyList<IssuedTicket>> ListAsync(
        EventVisit visit,
        SignUp signUp,
        CancellationToken cancellationToken
    )
    {
        var address = Recipients.GetKey(signUp.Email);
        var tickets = await bookings.ListTicketsAsync(signUp.Campaign, signUp.Booking, cancellationToken);
        return
        [
            .. tickets
                .Where(holder => holder.CanBeIssued && Recipients.GetKey(holder.Recipient) == address)
                .Select(holder => visit.Context.CreateTicket(holder, site: "")),
        ];
    }
}
