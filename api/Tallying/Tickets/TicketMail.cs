using System.Net;
using Actors.Api.Branding;

namespace Actors.Api.Tallying;

/// <summary>Writes the email that delivers a ticket.</summary>
internal sealed class TicketMail(
    MailLayout layout,
    OrganisationProvider organisations,
    BrandImages images,
    TicketPdf pdf,
    WalletPass wallet
)
{
    private const string QrCodeId = "qr-code@actors";

    public Language GetLanguage(CodeMailTemplate template) =>
        Languages.Choose([template.Language, organisations.Current.DefaultLanguage.Code], IssuedTicket.LanguageArea);

    /// <exception cref="FormatException">The template has an unknown placeholder.</exception>
    public OutgoingMail Create(string id, MailParty recipient, CodeMailTemplate template, IssuedTicket ticket)
    {
        var mail = CreateWithoutPdf(id, recipient, template, ticket);
        var content = pdf.Write(ticket, GetLanguage(template));
        var file = new MailAttachment(ticket.GetFileName("pdf"), "application/pdf", content);
        return mail with { Attachments = mail.Attachments.Add(file) };
    }

    /// <exception cref="FormatException">The template has an unknown placeholder.</exception>
    public OutgoingMail CreateWithoutPdf(string id, MailParty recipient, CodeMailTemplate template, IssuedTicket ticket)
    {
        var language = GetLanguage(template);
        var organisation = organisations.Current;
        var subject = TicketPlaceholders.Fill(template.Subject, ticket, recipient.Address, organisation.Name, language);
        if (string.IsNullOrWhiteSpace(subject))
        {
            // A subject such as "{company}" is empty for an attendee who has none.
            subject = ticket.EventName;
        }

        var message = TicketPlaceholders.Fill(template.Text, ticket, recipient.Address, organisation.Name, language);
        var replyTo =
            organisation.ContactEmail is { } contact && MailAddresses.IsValid(contact)
                ? MailAddresses.Parse(contact)
                : null;
        var closing = replyTo is null
            ? language.L("Your ticket is also attached as a PDF.")
            : language.L("Your ticket is also attached as a PDF. If you have a question, just reply to this email.");
        var links = ListLinks(ticket, language);
        var qrCode = new MailAttachment("qr-code.png", "image/png", QrImage.ToPng(ticket.QrText, label: null))
        {
            ContentId = QrCodeId,
        };
        var colours = organisation.Palette.Light;
        var mail = new OutgoingMail(id, [recipient], subject, WriteText(ticket, message, links, closing, language))
        {
            Html = $"""
                {MailLayout.ConvertToHtml(message)}{RenderTicket(ticket, colours, language)}{RenderLinks(links)}
                <p style="margin:16px 0 12px;color:{colours.InkSoft}">{Encode(closing)}</p>
                """,
            Language = language.Code,
            ReplyTo = replyTo,
            Attachments = [qrCode],
        };
        return layout.Frame(mail, RenderBanner(ticket, language), GetSmallLogo(), ticket.Links.Privacy);
    }

    private static string Encode(string text) => WebUtility.HtmlEncode(text);

    private static string WriteText(
        IssuedTicket ticket,
        string message,
        List<(string Label, string Url)> links,
        string closing,
        Language language
    )
    {
        string[] facts =
        [
            ticket.IsSample ? IssuedTicket.GetSampleNotice(language) : "",
            ticket.EventName,
            .. ticket.ListFacts(language).Select(fact => fact.Value),
            ticket.Validity.Describe(language),
            language.L("Ticket code: {code}", ticket.Code),
        ];
        string[] paragraphs =
        [
            message.TrimEnd(),
            string.Join('\n', facts.Where(fact => fact.Length > 0)),
            .. links.Select(link => $"{link.Label}\n{link.Url}"),
            closing,
        ];
        return string.Join("\n\n", paragraphs) + "\n";
    }

    private static string RenderBanner(IssuedTicket ticket, Language language)
    {
        var kind = ticket.IsSample ? IssuedTicket.GetSampleNotice(language) : language.L("Your ticket");
        return $"""
            <div>{Encode(kind)}</div>
            <h1 style="margin:2px 0 6px;font-size:26px;line-height:1.15;color:#ffffff">{Encode(ticket.EventName)}</h1>
            <div>{Encode(EventDateTexts.FormatRangeAndPlace(language, ticket.Event) ?? "")}</div>
            """;
    }

    /// <summary>The two inline blocks stack on a phone without a media query, which some mail clients remove.</summary>
    private static string RenderTicket(IssuedTicket ticket, ColourScheme colours, Language language)
    {
        var facts = ticket
            .ListFacts(language)
            .Select(fact =>
                $"""
                    <p style="margin:10px 12px"><span style="font-size:13px;color:{colours.InkSoft}">
                    {Encode(fact.Label)}</span><br><b>{Encode(fact.Value)}</b></p>
                    """
            );
        var validity = ticket.Validity.Describe(language);
        var validityLine = validity.Length == 0 ? "" : $"<p style=\"margin:10px 12px\">{Encode(validity)}</p>";
        return $"""
            <div style="margin:20px 0;padding:8px;border:1px solid {colours.Line};border-radius:12px">
            <div style="display:inline-block;width:244px;max-width:100%;vertical-align:middle;text-align:center">
            <img src="cid:{QrCodeId}" alt="{Encode(language.L("Ticket QR code"))}" width="244" height="244"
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
        var others = links.Skip(1).Select(link => $"<a href=\"{Encode(link.Url)}\">{Encode(link.Label)}</a>");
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
        if (ticket.FirstDay is not null)
        {
            links.Add((language.L("Add to calendar"), ticket.Links.Calendar));
        }

        if (wallet.IsOffered)
        {
            links.Add((language.L("Add to wallet"), ticket.Links.Wallet));
        }

        return links;
    }

    /// <summary>
    /// Returns the logo at twice the size at which it is shown, because each queued ticket holds a copy. The layout
    /// uses the width and height only for their ratio.
    /// </summary>
    private OrganisationLogo? GetSmallLogo() =>
        organisations.Logo is { } logo
            ? logo with
            {
                Png = images.GetLogo(2 * MailLayout.MaxLogoWidth, 2 * MailLayout.LogoHeight),
            }
            : null;
}
