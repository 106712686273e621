namespace Actors.Api.Tallying.Mail;

/// <summary>Writes the email that delivers the tickets of one address.</summary>
internal sealed class TicketMail(
    EventMail eventMail,
    OrganisationProvider organisations,
    TicketPdf pdf,
    WalletFile wallet
)
{
    /// <summary>More tickets are only listed, because mail clients cut long emails. The PDF has all codes.</summary>
    private const int MaxShownTickets = 10;

    /// <exception cref="FormatException">The template has an unknown placeholder.</exception>
    public OutgoingMail Create(string id, AttendeeMailTemplate template, TicketBundle bundle)
    {
        var mail = CreateWithoutPdf(id, template, bundle);
        var content = pdf.Write(bundle.Tickets, eventMail.GetLanguage(template));
        var file = new MailAttachment(bundle.Tickets[0].GetFileName("pdf"), "application/pdf", content);
        return mail with { Attachments = mail.Attachments.Add(file) };
    }

    /// <exception cref="FormatException">The template has an unknown placeholder.</exception>
    public OutgoingMail CreateWithoutPdf(string id, AttendeeMailTemplate template, TicketBundle bundle)
    {
        var language = eventMail.GetLanguage(template);
        var tickets = bundle.Tickets;
        var wording = tickets.Count > 1 ? DefaultTicketMail.ToPlural(template, language) : template;
        var (subject, text) = eventMail.Fill(wording, bundle);
        var body = eventMail.CreateBuilder(GetBannerLabel(tickets, language), bundle, language);
        if (bundle.HasNewTimes)
        {
            subject = language.L("New date, time or place – {subject}", subject);
            body.AddNotice(language.L("The date, time or place has changed."));
        }

        if (bundle.Explanation.Length > 0)
        {
            body.AddText(bundle.Explanation);
        }

        if (bundle.HasNewTimes)
        {
            body.AddText(
                language.L(
                    "Please update your calendar. Your QR codes still work, unless a ticket was replaced or cancelled."
                )
            );
        }

        // The default text only introduces tickets, which the recipient of new times already has.
        var hasDefaultText = template.Text == DefaultTicketMail.GetText(language);
        if (!hasDefaultText || !bundle.HasNewTimes)
        {
            body.AddText(text, hasDefaultText ? language : Languages.Find(wording.WordingLanguage));
        }

        if (tickets.Count <= MaxShownTickets)
        {
            ShowTickets(body, tickets, language);
        }
        else
        {
            ListTickets(body, tickets, language);
        }

        if (tickets[0].Description is { Length: > 0 } description)
        {
            body.AddText(description, organisations.Current.DefaultLanguage);
        }

        return eventMail.Frame(body.Build(id, bundle.Recipient, subject), bundle);
    }

    private static string GetBannerLabel(IReadOnlyList<IssuedTicket> tickets, Language language) =>
        tickets switch
        {
            [{ IsSample: true }] => IssuedTicket.GetSampleNotice(language),
            [_] => language.L("Your ticket"),
            _ => language.N("Your {count} ticket", "Your {count} tickets", tickets.Count),
        };

    /// <summary>The card leaves out what the banner says. The plain text has no banner.</summary>
    /// <param name="hasOwnDates">Whether the tickets of the email differ in their dates.</param>
    private static MailCodeCard CreateCard(IssuedTicket ticket, bool hasOwnDates, Language language)
    {
        var dates = ticket.Validity.Session is { } session
            ? SessionTexts.FormatName(language, session, ticket.Event)
            : ticket.FormatDates(language);
        (string Label, string Value)[] facts =
        [
            (ticket.GetNameLabel(language), ticket.Name.Full),
            (language.L("Ticket type"), ticket.TypeName),
            (language.P("on a ticket", "When"), hasOwnDates ? dates : ""),
        ];
        var validity = ticket.DescribeValidity(language);
        string[] lines =
        [
            ticket.IsSample ? IssuedTicket.GetSampleNotice(language) : "",
            ticket.EventName,
            .. ticket.ListFacts(language).Select(fact => fact.Value),
            validity,
            language.L("Ticket code: {code}", ticket.Code),
        ];
        return new(
            QrImage.ToPng(ticket.QrText, label: null),
            Description: language.L("Ticket QR code"),
            Caption: ticket.Code,
            [.. facts.Where(fact => fact.Value.Length > 0)],
            Note: ticket.Validity.Session is null ? validity : "",
            Text: string.Join('\n', lines.Where(line => line.Length > 0))
        );
    }

    /// <summary>Lists tickets that have the same times, below these times and their calendar entry.</summary>
    private static void ListWithTimes(MailBuilder body, List<IssuedTicket> tickets, Language language)
    {
        var first = tickets[0];
        var hasLinks = first.Links.Site.Length > 0;
        var items = tickets.ConvertAll(ticket => new MailLink(
            $"{language.Isolate(ticket.Code)} {language.Isolate(ticket.Name.Full)}",
            hasLinks ? ticket.Links.Page : ""
        ));
        if (hasLinks && !first.Times.Periods.IsEmpty)
        {
            items.Insert(0, new(language.L("Add to calendar"), first.Links.Calendar));
        }

        string[] facts = [first.EventName, first.FormatDates(language), first.Venue];
        body.AddList(BidiText.Join(" · ", facts), items);
    }

    private void ShowTickets(MailBuilder body, IReadOnlyList<IssuedTicket> tickets, Language language)
    {
        var hasOwnDates = tickets.DistinctBy(ticket => ticket.TimesKey, StringComparer.Ordinal).Count() > 1;
        foreach (var ticket in tickets)
        {
            body.AddCodeCard(CreateCard(ticket, hasOwnDates, language));
            body.AddActions(ListLinks(ticket, language), isPrimary: tickets.Count == 1);
        }

        body.AddRemark(GetClosing(tickets.Count, language));
    }

    private void ListTickets(MailBuilder body, IReadOnlyList<IssuedTicket> tickets, Language language)
    {
        body.AddRemark(GetClosing(tickets.Count, language));
        foreach (var group in tickets.GroupBy(ticket => ticket.TimesKey, StringComparer.Ordinal))
        {
            ListWithTimes(body, [.. group], language);
        }

        if (tickets.Any(ticket => ticket.CanBeCancelled))
        {
            body.AddText(language.L("Can’t come? Open a ticket to cancel it."));
        }
    }

    private string GetClosing(int ticketCount, Language language)
    {
        var attached =
            ticketCount == 1
                ? language.L("Your ticket is also attached as a PDF.")
                : language.L("The attached PDF has one page for each ticket, with its QR code.");
        var canReply = MailIdentity.FindReplyAddress(organisations.Current) is not null;
        return canReply ? $"{attached} {language.L("If you have a question, just reply to this email.")}" : attached;
    }

    /// <summary>Lists the links, starting with the ticket page. There are none if the site's URL is unknown.</summary>
    private List<MailLink> ListLinks(IssuedTicket ticket, Language language)
    {
        if (ticket.Links.Site.Length == 0)
        {
            return [];
        }

        List<MailLink> links = [new(language.L("View ticket"), ticket.Links.Page)];
        if (!ticket.Times.Periods.IsEmpty)
        {
            links.Add(new(language.L("Add to calendar"), ticket.Links.Calendar));
        }

        if (wallet.IsOffered)
        {
            links.Add(new(language.L("Add to wallet"), ticket.Links.Wallet));
        }

        if (ticket.CanBeCancelled)
        {
            links.Add(new(language.L("Cancel this ticket"), ticket.Links.Cancellation));
        }

        return links;
    }
}
