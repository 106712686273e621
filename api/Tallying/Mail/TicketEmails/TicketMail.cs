using System.Net;

namespace Actors.Api.Tallying.Mail;

/// <summary>Writes the email that delivers the tickets of one address.</summary>
internal sealed class TicketMail(
    EventMail eventMail,
    OrganisationProvider organisations,
    TicketPdf pdf,
    WalletPass wallet
)
{
    /// <summary>More tickets are only listed, because mail clients cut long emails. The PDF has all codes.</summary>
    private const int MaxShownTickets = 10;

    /// <exception cref="FormatException">The template has an unknown placeholder.</exception>
    public OutgoingMail Create(string id, CodeMailTemplate template, TicketBundle bundle)
    {
        var mail = CreateWithoutPdf(id, template, bundle);
        var content = pdf.Write(bundle.Tickets, eventMail.GetLanguage(template));
        var file = new MailAttachment(bundle.Tickets[0].GetFileName("pdf"), "application/pdf", content);
        return mail with { Attachments = mail.Attachments.Add(file) };
    }

    /// <exception cref="FormatException">The template has an unknown placeholder.</exception>
    public OutgoingMail CreateWithoutPdf(string id, CodeMailTemplate template, TicketBundle bundle)
    {
        var language = eventMail.GetLanguage(template);
        var tickets = bundle.Tickets;
        var mail = eventMail.Fill(
            id,
            tickets.Count > 1 ? DefaultCodeMail.ToPlural(template, language) : template,
            bundle
        );
        List<Section> sections = [new(mail.Text.TrimEnd(), MailLayout.ConvertToHtml(mail.Text))];
        if (tickets[0].Description is { Length: > 0 } description)
        {
            sections.Add(new(description, MailLayout.ConvertToHtml(description)));
        }

        var canReply = MailIdentity.FindReplyAddress(organisations.Current) is not null;
        var closing = WriteClosing(tickets.Count, canReply, language);
        if (tickets.Count <= MaxShownTickets)
        {
            sections.AddRange([.. tickets.Select((ticket, index) => ShowTicket(ticket, index, language)), closing]);
        }
        else
        {
            var byTimes = tickets.GroupBy(ticket => ticket.Times.Fingerprint, StringComparer.Ordinal);
            sections.AddRange([closing, .. byTimes.Select(group => ListTickets([.. group], language))]);
        }

        if (tickets.Count > MaxShownTickets && tickets.Any(ticket => ticket.CanBeCancelled))
        {
            var hint = language.L("Can’t come? Open a ticket to cancel it.");
            sections.Add(new(hint, MailLayout.ConvertToHtml(hint)));
        }

        if (bundle.HasNewTimes)
        {
            var notice = language.L(
                "The date, time or place has changed. Please check it below, and update your calendar. "
                    + "The QR codes that you already have still work, unless a ticket was replaced or cancelled."
            );
            sections.Insert(0, new(notice, $"<p style=\"margin:0 0 12px\"><b>{Encode(notice)}</b></p>"));
            mail = mail with { Subject = language.L("New date, time or place – {subject}", mail.Subject) };
        }

        mail = mail with
        {
            Text = string.Join("\n\n", sections.Select(section => section.Text)) + "\n",
            Html = string.Concat(sections.Select(section => section.Html)),
            Attachments = [.. sections.Select(section => section.Image).OfType<MailAttachment>()],
        };
        var kind = tickets switch
        {
            [{ IsSample: true }] => IssuedTicket.GetSampleNotice(language),
            [_] => language.L("Your ticket"),
            _ => language.L("Your {number} tickets", tickets.Count),
        };
        return eventMail.Frame(mail, kind, bundle, language);
    }

    private static string Encode(string text) => WebUtility.HtmlEncode(text);

    private Section WriteClosing(int ticketCount, bool canReply, Language language)
    {
        var attached =
            ticketCount == 1
                ? language.L("Your ticket is also attached as a PDF.")
                : language.L("The attached PDF has one page for each ticket, with its QR code.");
        var text = canReply
            ? $"{attached} {language.L("If you have a question, just reply to this email.")}"
            : attached;
        var colour = organisations.Current.Palette.Light.InkSoft;
        return new(text, $"<p style=\"margin:16px 0 12px;color:{colour}\">{Encode(text)}</p>");
    }

    private Section ShowTicket(IssuedTicket ticket, int index, Language language)
    {
        var name = index == 0 ? "qr-code" : $"qr-code-{index + 1}";
        var imageId = $"{name}@actors";
        var image = new MailAttachment($"{name}.png", "image/png", QrImage.ToPng(ticket.QrText, label: null));
        var links = ListLinks(ticket, language);
        string[] facts =
        [
            ticket.IsSample ? IssuedTicket.GetSampleNotice(language) : "",
            ticket.EventName,
            .. ticket.ListFacts(language).Select(fact => fact.Value),
            ticket.DescribeValidity(language),
            language.L("Ticket code: {code}", ticket.Code),
        ];
        string[] paragraphs =
        [
            string.Join('\n', facts.Where(fact => fact.Length > 0)),
            .. links.Select(link => $"{link.Label}\n{link.Url}"),
        ];
        var html = RenderTicket(ticket, imageId, organisations.Current.Palette.Light, language) + RenderLinks(links);
        return new(string.Join("\n\n", paragraphs), html, image with { ContentId = imageId });
    }

    /// <summary>Lists tickets that have the same times, below these times and their calendar entry.</summary>
    private static Section ListTickets(List<IssuedTicket> tickets, Language language)
    {
        var first = tickets[0];
        var links = tickets.ConvertAll(ticket => (Label: $"{ticket.Code} {ticket.Name.Full}", Url: ticket.Links.Page));
        var hasLinks = first.Links.Site.Length > 0;
        if (hasLinks && !first.Times.Periods.IsEmpty)
        {
            links.Insert(0, (language.L("Add to calendar"), first.Links.Calendar));
        }

        string[] facts = [first.EventName, first.FormatDates(language), first.Place];
        var heading = string.Join(" · ", facts.Where(fact => fact.Length > 0));
        var lines = links.Select(link => hasLinks ? $"{link.Label}\n{link.Url}" : link.Label);
        var anchors = links.Select(link => hasLinks ? RenderLink(link) : Encode(link.Label));
        return new(
            string.Join('\n', lines.Prepend(heading)),
            $"<p style=\"line-height:1.8\"><b>{Encode(heading)}</b><br>{string.Join("<br>\n", anchors)}</p>"
        );
    }

    private static string RenderLink((string Label, string Url) link) =>
        $"<a href=\"{Encode(link.Url)}\">{Encode(link.Label)}</a>";

    /// <summary>The two inline blocks stack on a phone without a media query, which some mail clients remove.</summary>
    private static string RenderTicket(IssuedTicket ticket, string imageId, ColourScheme colours, Language language)
    {
        var facts = ticket
            .ListFacts(language)
            .Select(fact =>
                $"""
                    <p style="margin:10px 12px"><span style="font-size:13px;color:{colours.InkSoft}">
                    {Encode(fact.Label)}</span><br><b>{Encode(fact.Value)}</b></p>
                    """
            );
        var validity = ticket.DescribeValidity(language);
        var validityLine = validity.Length == 0 ? "" : $"<p style=\"margin:10px 12px\">{Encode(validity)}</p>";
        return $"""
            <div style="margin:20px 0;padding:8px;border:1px solid {colours.Line};border-radius:12px">
            <div style="display:inline-block;width:244px;max-width:100%;vertical-align:middle;text-align:center">
            <img src="cid:{imageId}" alt="{Encode(language.L("Ticket QR code"))}" width="244" height="244"
            style="display:block;max-width:100%;height:auto;background:#ffffff">
            <div style="padding-bottom:6px;font-family:Consolas,Menlo,monospace;letter-spacing:1px">{ticket.Code}</div>
            </div>
            <div style="display:inline-block;width:250px;max-width:100%;vertical-align:middle">
            {string.Concat(facts)}{validityLine}
            </div>
            </div>
            """;
    }

    private static string RenderLinks(List<(string Label, string Url)> links)
    {
        if (links.Count == 0)
        {
            return "";
        }

        var button = MailLayout.CreateButton(links[0].Label, links[0].Url);
        var others = links.Skip(1).Select(RenderLink);
        return $"""
            <div><span style="display:inline-block;margin-right:16px">{button}</span>
            <span style="display:inline-block;padding:10px 0">{string.Join(" · ", others)}</span></div>
            """;
    }

    /// <summary>Lists the links, starting with the ticket page. There are none if the site's URL is unknown.</summary>
    private List<(string Label, string Url)> ListLinks(IssuedTicket ticket, Language language)
    {
        if (ticket.Links.Site.Length == 0)
        {
            return [];
        }

        List<(string Label, string Url)> links = [(language.L("View ticket"), ticket.Links.Page)];
        if (!ticket.Times.Periods.IsEmpty)
        {
            links.Add((language.L("Add to calendar"), ticket.Links.Calendar));
        }

        if (wallet.IsOffered)
        {
            links.Add((language.L("Add to wallet"), ticket.Links.Wallet));
        }

        if (ticket.CanBeCancelled)
        {
            links.Add((language.L("Can’t come? Cancel this ticket"), ticket.Links.Cancellation));
        }

        return links;
    }

    private sealed record Section(string Text, string Html, MailAttachment? Image = null);
}
