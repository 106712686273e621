namespace Actors.Api.Tallying;

/// <summary>Composes a requested ticket email and adds it to the mail queue.</summary>
internal sealed class TicketMailSender(MailQueue queue, TicketMail ticketMail, PublicOptions publicOptions)
{
    public async Task EnqueueAsync(RequestedMail requested, TicketContext context, CancellationToken cancellationToken)
    {
        var (holder, queueId, address, template) = requested;
        var recipient = MailAddresses.Parse(address);
        var id = queueId.Split('>')[0];

        // The template's site came from a request's Host header, so the configured address wins.
        var site = publicOptions.Url?.GetLeftPart(UriPartial.Authority) ?? template.Site;
        var mail = ticketMail.Create(id, recipient, template, context.CreateTicket(holder, site));
        await queue.EnqueueAsync(mail, cancellationToken);
    }
}
