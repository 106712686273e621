namespace Actors.Api.Tallying.Mail;

/// <summary>Gathers the links and the language of a ticket email, which <see cref="TicketMail"/> words.</summary>
internal sealed class TicketMailComposer(
    SignUpPageStore signUpPages,
    TicketCancellations cancellations,
    TicketMail ticketMail,
    OrganisationProvider organisations
) : IMailComposer
{
    public AttendeeMailKind Kind => AttendeeMailKind.Ticket;

    public async Task<OutgoingMail> ComposeAsync(
        RequestedMail requested,
        TicketContext context,
        CancellationToken cancellationToken
    )
    {
        var signUpPage = await signUpPages.FindEventAsync(context.Campaign.Slug, cancellationToken);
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
                tickets.Add(await cancellations.AddCancellationAsync(ticket, cancellationToken));
            }

            bundle = bundle with { Tickets = tickets };
        }

        var template = Languages.Find(requested.Language, IssuedTicket.LanguageArea) is { } language
            ? DefaultTicketMail.Translate(requested.Template, language)
            : requested.Template;
        return ticketMail.Create($"code-{Guid.NewGuid():N}", template, bundle) with
        {
            Mailing = $"tickets/{template.Campaign}",
        };
    }
}
