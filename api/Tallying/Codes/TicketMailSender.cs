namespace Actors.Api.Tallying;

/// <summary>Composes a requested ticket email and adds it to the mail queue.</summary>
internal sealed class TicketMailSender(
    MailQueue queue,
    CodeMailQueueStore store,
    TicketMail ticketMail,
    PublicOptions publicOptions
)
{
    public Task EnqueueAsync(RequestedMail requested, TicketContext context, CancellationToken cancellationToken)
    {
        var holders = requested.Tickets.Select(ticket => ticket.Holder);
        var bundle = TicketBundle.Create(context, holders, requested.Template.GetSite(publicOptions)) with
        {
            HasNewTimes = requested.ChangesTimes(context.Rules),
        };
        var mail = ticketMail.Create($"code-{Guid.NewGuid():N}", requested.Template, bundle);
        return store.EnqueueAsync(requested, queue.Prepare(mail)[0], context.Rules, cancellationToken);
    }
}
