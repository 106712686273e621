namespace Actors.Api.Tallying.Mail;

/// <summary>Gathers the tickets and the links that a requested email is about.</summary>
internal sealed class BundleReader(
    SignUpPageStore signUpPages,
    TicketCancellations cancellations,
    TicketSchedules schedules,
    OrganisationProvider organisations
)
{
    /// <summary>Returns the recipient's tickets or, if there are none, stand-ins for its waiting parties.</summary>
    public async Task<TicketBundle> ReadAsync(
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

        if (requested.Tickets.IsEmpty)
        {
            var recipient = new MailParty(Recipients.Parse(requested.Parties[0].Address).Address);
            return new(recipient, [.. requested.Parties.Select(party => CreateStandIn(party, context, site))]);
        }

        var bundle = TicketBundle
            .Create(context, requested.Tickets.Select(ticket => ticket.Printable), site)
            .WithLinksIn(organisations.Current.FindLanguage(requested.Language));
        var offersCancellation = signUpPage is not null && requested.Kind is not AttendeeMailKind.Message;
        List<IssuedTicket> tickets = [];
        foreach (var ticket in bundle.Tickets)
        {
            var scheduled = await schedules.AddAsync(ticket, cancellationToken);
            tickets.Add(
                offersCancellation ? await cancellations.AddCancellationAsync(scheduled, cancellationToken) : scheduled
            );
        }

        return bundle with
        {
            Tickets = tickets,
        };
    }

    /// <summary>Describes the ticket that a party waits for, to fill the banner and the placeholders.</summary>
    private static IssuedTicket CreateStandIn(WaitingParty party, TicketContext context, string site)
    {
        var validity = party.GetValidity(context.Rules);
        return new(
            context.Campaign.Name,
            context.Rules.Event,
            new PersonName("", "", party.Name),
            Company: "",
            validity.Type?.Name ?? party.TicketType ?? "",
            TypeColour: null,
            QrText: "",
            Code: "",
            validity,
            new TicketLinks(site, context.Campaign.Slug, Guid.Empty, Key: "")
        );
    }
}
