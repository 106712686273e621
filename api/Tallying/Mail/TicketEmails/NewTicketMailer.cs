namespace Actors.Api.Tallying.Mail;

/// <summary>Emails one new ticket, in the default wording if staff have not written any. It checks no scope.</summary>
internal sealed class NewTicketMailer(
    TicketStore ticketStore,
    TicketMailStore mails,
    EventSites sites,
    MailServerProvider mailServer,
    OrganisationProvider organisations
)
{
    /// <summary>Queues the email once. Returns false if there is no mail server, valid ticket or address.</summary>
    public async Task<bool> TryQueueAsync(Caller caller, string slug, Guid id)
    {
        var ticket = await ticketStore.FindAsync(slug, id, CancellationToken.None);
        if (
            mailServer.Current.Host is null
            || ticket is not { Revoked: false, Blocked: false }
            || !MailAddresses.IsValid(ticket.Recipient)
        )
        {
            return false;
        }

        await EnsureMessageAsync(caller, slug);
        await mails.RequestAwaitedAsync(
            slug,
            [ticket],
            statesToResend: [],
            attendeeLanguage: null,
            CancellationToken.None
        );
        return true;
    }

    /// <summary>Gives an event that has no message the default one, and a message without links an address.</summary>
    public async Task EnsureMessageAsync(Caller caller, string slug)
    {
        if (await mails.FindTemplateAsync(slug, CancellationToken.None) is null or { Site: "" })
        {
            var language = organisations.Current.DefaultLanguage;
            var template = DefaultTicketMail.Create(slug, await sites.ChooseAsync(caller, slug), language);
            await mails.AddTemplateAsync(template, CancellationToken.None);
        }
    }
}
