namespace Actors.Api.Tallying.Mail;

/// <summary>Composes a requested ticket email and adds it to the mail queue.</summary>
internal sealed class TicketMailComposer(
    MailQueue queue,
    OutboxStore store,
    TicketMailStore mails,
    SignUpStore signUps,
    OwnTicketReader ownTickets,
    TicketMail ticketMail,
    OrganisationProvider organisations
)
{
    /// <summary>Gives the default wording to the campaigns that need one for an awaited email.</summary>
    public async Task AddMissingTemplatesAsync(CancellationToken cancellationToken)
    {
        var language = Languages.Choose([organisations.Current.DefaultLanguage.Code], IssuedTicket.LanguageArea);
        foreach (var campaign in await store.ListWithoutTemplateAsync(cancellationToken))
        {
            await mails.AddTemplateAsync(DefaultTicketMail.Create(campaign, site: "", language), cancellationToken);
        }
    }

    public async Task EnqueueAsync(RequestedMail requested, TicketContext context, CancellationToken cancellationToken)
    {
        var signUpPage = await signUps.FindEventAsync(context.Campaign.Slug, cancellationToken);
        var site = requested.Template.GetSite(organisations.Current);
        if (site.Length == 0)
        {
            site = signUpPage?.Site ?? "";
        }

        var holders = requested.Tickets.Select(ticket => ticket.Holder);
        var bundle = TicketBundle.Create(context, holders, site) with
        {
            HasNewTimes = requested.ChangesTimes(context.Rules),
        };
        if (signUpPage is not null)
        {
            List<IssuedTicket> tickets = [];
            foreach (var ticket in bundle.Tickets)
            {
                tickets.Add(await ownTickets.AddCancellationAsync(ticket, cancellationToken));
            }

            bundle = bundle with { Tickets = tickets };
        }

        var template = Languages.Find(requested.Language, IssuedTicket.LanguageArea) is { } language
            ? DefaultTicketMail.Translate(requested.Template, language)
            : requested.Template;
        var mail = ticketMail.Create($"code-{Guid.NewGuid():N}", template, bundle) with
        {
            Mailing = requested.IsAwaited ? null : $"tickets/{template.Campaign}",
        };
        await store.EnqueueAsync(requested, queue.Prepare(mail)[0], context.Rules, cancellationToken);
    }
}
