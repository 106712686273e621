namespace Actors.Api.Tallying.Mail;

/// <summary>Chooses the language of a ticket email, which <see cref="TicketMail"/> words.</summary>
internal sealed class TicketMailComposer(BundleReader bundles, EventMail eventMail, TicketMail ticketMail)
    : IMailComposer
{
    public AttendeeMailKind Kind => AttendeeMailKind.Ticket;

    public async Task<OutgoingMail> ComposeAsync(
        RequestedMail requested,
        TicketContext context,
        CancellationToken cancellationToken
    )
    {
        var bundle = await bundles.ReadAsync(requested, context, cancellationToken) with
        {
            HasNewTimes = requested.ChangesTimes(context.Rules),
        };
        var wording = eventMail.GetTemplate(requested);
        var template = DefaultTicketMail.Translate(wording, eventMail.GetLanguage(wording));
        return ticketMail.Create($"{TallyingMailKinds.TicketIdPrefix}{Guid.NewGuid():N}", template, bundle) with
        {
            Mailing = $"tickets/{template.Campaign}",
        };
    }
}
