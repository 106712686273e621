namespace Actors.Api.Tallying.Sources;

/// <summary>Finds the tickets that an attendee may open or cancel with a link.</summary>
internal sealed class OwnTicketReader(BookingStore bookings, SignUpStore signUps, TimeProvider time)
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

    /// <summary>Adds whether the attendee can cancel the ticket, or has done so and can sign up again.</summary>
    public async Task<IssuedTicket> AddCancellationAsync(IssuedTicket ticket, CancellationToken cancellationToken)
    {
        if (
            ticket.Status is not TicketStatus.Revoked
            || !await signUps.IsSelfCancelledAsync(ticket.Links.Certificate, cancellationToken)
        )
        {
            return ticket with { CanBeCancelled = await CanCancelAsync(ticket, cancellationToken) };
        }

        var isOpen =
            await signUps.FindEventAsync(ticket.Links.Campaign, cancellationToken) is { IsPublic: true } page
            && SignUpRules.GetPhase(page.Settings, ticket.Validity.Rules, time.GetUtcNow()) == SignUpPhase.Open;
        return ticket with { IsSelfCancelled = true, CanSignUpAgain = isOpen };
    }

    /// <summary>Returns whether to offer a cancellation. The grain decides whether it takes place.</summary>
    public async Task<bool> CanCancelAsync(IssuedTicket ticket, CancellationToken cancellationToken) =>
        ticket.Status is TicketStatus.Valid
        && !SignUpRules.IsOver(ticket.Validity.Rules, time.GetUtcNow())
        && await signUps.IsFromSignUpAsync(ticket.Links.Certificate, cancellationToken);
}
