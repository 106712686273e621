namespace Actors.Api.Tallying.Mail;

/// <summary>Chooses a ticket email's language and calendar updates. <see cref="TicketMail"/> words it.</summary>
internal sealed class TicketMailComposer(
    BundleReader bundles,
    EventMail eventMail,
    TicketMail ticketMail,
    CalendarAttachments calendars
) : IMailComposer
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
        var language = eventMail.GetLanguage(wording);
        var template = DefaultTicketMail.Translate(wording, language);
        var mail = ticketMail.Create($"{TallyingMailKinds.TicketIdPrefix}{Guid.NewGuid():N}", template, bundle) with
        {
            Mailing = TallyingMailings.OfTickets(template.Campaign),
        };
        var changed = bundle.Tickets.IntersectBy(requested.ListWithNewTimes(context.Rules), ticket =>
            ticket.Links.Certificate
        );
        return await calendars.AttachAsync(mail, changed, language, cancellationToken);
    }
}
