namespace Actors.Api.Tallying.Attendees;

/// <summary>What all tickets of a campaign have in common. Load it once for a batch of tickets.</summary>
public sealed record TicketContext(CampaignInfo Campaign, EntryRules Rules, CertificateSecret Secret)
{
    /// <summary>It is not signed, so no reader accepts it. The repeats make it as dense as a real one.</summary>
    private static readonly string s_sampleQrText = string.Concat(
        Enumerable.Repeat("SAMPLE TICKET - NOT VALID FOR ENTRY.", 7)
    );

    /// <summary>Creates what a ticket's email, page, PDF and pass show.</summary>
    /// <remarks>
    /// A walk-in's ticket has no text from its reader. Anyone who has a reader's link can send such a ticket to any
    /// address, and could otherwise write to that person in the organisation's name.
    /// </remarks>
    /// <param name="site">The base URL of the ticket's links, or an empty string for relative links.</param>
    public IssuedTicket CreateTicket(PrintableTicket printable, string site)
    {
        var certificate = printable.Certificate;
        var holder = certificate.ReadHolder();
        var type = Rules.FindType(certificate.Type);
        var ticket = new IssuedTicket(
            Campaign.Name,
            Rules.Event,
            holder.Name with
            {
                Full = holder.HasName ? holder.Name.Full : certificate.Booking?.BuyerName ?? "",
            },
            holder.Company,
            type?.Name ?? certificate.Type ?? certificate.Category,
            TicketTypeColours.Get(Rules, certificate.Type),
            certificate.QrText,
            printable.Code,
            printable.GetValidity(Rules),
            CreateLinks(certificate.Id, site)
        )
        {
            IsNameless = certificate.NameOrEmpty.Length == 0,
            DocumentId = printable.DocumentId,
            SessionId = certificate.SessionId,
            Attendance =
                Rules.Event.HasSessions && certificate is { SessionId: null, Scope: not SessionScope.Any }
                    ? Expectation.Of(certificate with { Revoked = false, Blocked = false })
                    : null,
        };
        return printable.IsWalkIn ? WithoutTypedText(ticket, type) : ticket;
    }

    /// <summary>
    /// Like <see cref="CreateTicket"/>, and the desk role's text is left out too. The ticket's page has it.
    /// </summary>
    public IssuedTicket CreateTicketForEmail(PrintableTicket printable, string site)
    {
        var ticket = CreateTicket(printable, site);
        return printable.IsFromDesk ? WithoutTypedText(ticket, Rules.FindType(printable.Certificate.Type)) : ticket;
    }

    /// <summary>Makes up a ticket for previews and tests.</summary>
    public IssuedTicket CreateSample(Language language, string site, TimeWindow? session)
    {
        var type = Rules.Types.FirstOrDefault();
        return new(
            Campaign.Name,
            Rules.Event,
            new PersonName("Camille", "Martin", "Camille Martin"),
            language.L("Example Ltd"),
            type?.Name ?? type?.Id ?? "",
            TicketTypeColours.Get(Rules, type?.Id),
            s_sampleQrText,
            "XXXX-XXXX",
            new TicketValidity(Rules, type, Start: null, End: null) { Session = session },
            CreateLinks(Guid.Empty, site)
        );
    }

    public TicketLinks CreateLinks(Guid certificate, string site) =>
        new(site, Campaign.Slug, certificate, Secret.GetAccessKey(certificate));

    private static IssuedTicket WithoutTypedText(IssuedTicket ticket, TicketType? type) =>
        ticket with
        {
            Name = new PersonName("", "", ""),
            TypeName = type?.Name ?? type?.Id ?? "",
            WasTypedAtDoor = true,
        };
}
