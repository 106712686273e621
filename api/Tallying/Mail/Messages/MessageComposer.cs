namespace Actors.Api.Tallying.Mail;

/// <summary>Writes the email of a message from staff.</summary>
internal sealed class MessageComposer(EventMail eventMail, BundleReader bundles) : IMailComposer
{
    public AttendeeMailKind Kind => AttendeeMailKind.Message;

    public async Task<OutgoingMail> ComposeAsync(
        RequestedMail requested,
        TicketContext context,
        CancellationToken cancellationToken
    )
    {
        var template = eventMail.GetTemplate(requested);
        var bundle = await bundles.ReadAsync(requested, context, cancellationToken);
        var mail = eventMail.CreateMessage($"{TallyingMailKinds.MessageIdPrefix}{Guid.NewGuid():N}", template, bundle);
        return mail with { Mailing = TallyingMailings.OfMessages(template.Campaign) };
    }
}
