namespace Actors.Api.Tallying.Attendees;

/// <summary>Finds out whether an attendee can cancel a ticket with its link.</summary>
internal sealed class TicketCancellations(TicketOriginStore origins, SignUpPageStore signUpPages, TimeProvider time)
{
    /// <summary>Adds whether the attendee can cancel the ticket, or has done so and can sign up again.</summary>
    public async Task<IssuedTicket> AddCancellationAsync(IssuedTicket ticket, CancellationToken cancellationToken)
    {
        if (
            ticket.Status is not TicketStatus.Revoked
            || !await origins.IsSelfCancelledAsync(ticket.Links.Certificate, cancellationToken)
        )
        {
            return ticket with { CanBeCancelled = await CanCancelAsync(ticket, cancellationToken) };
        }

        var isOpen =
            await signUpPages.FindEventAsync(ticket.Links.Campaign, cancellationToken) is { IsPublic: true } page
            && SignUpPageRules.GetPhase(page.Settings, ticket.Validity.Rules, time.GetUtcNow()) == SignUpPhase.Open
            && !await origins.IsRecipientBlockedAsync(ticket.Links.Certificate, time.GetUtcNow(), cancellationToken);
        return ticket with { IsSelfCancelled = true, CanSignUpAgain = isOpen };
    }

    /// <summary>Returns whether to offer a cancellation. The grain decides whether it takes place.</summary>
    public async Task<bool> CanCancelAsync(IssuedTicket ticket, CancellationToken cancellationToken) =>
        ticket.Status is TicketStatus.Valid
        && !ticket.IsOver(time.GetUtcNow())
        && await origins.IsFromSignUpAsync(ticket.Links.Certificate, cancellationToken);
}
