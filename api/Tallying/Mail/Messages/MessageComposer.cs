namespace Actors.Api.Tallying.Mail;

/// <summary>Writes the email of a message from staff.</summary>
internal sealed class MessageComposer(EventMail eventMail, OrganisationProvider organisations) : IMailComposer
{
    public AttendeeMailKind Kind => AttendeeMailKind.Message;

    public Task<OutgoingMail> ComposeAsync(
        RequestedMail requested,
        TicketContext context,
        CancellationToken cancellationToken
    )
    {
        var template = requested.Template;
        var holders = requested.Tickets.Select(ticket => ticket.Holder);
        var bundle = TicketBundle.Create(context, holders, template.GetSite(organisations.Current));
        var mail = eventMail.CreateMessage($"attendees-{Guid.NewGuid():N}", template, bundle);
        return Task.FromResult(mail with { Mailing = $"messages/{template.Campaign}" });
    }
}
