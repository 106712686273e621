using System.Net;
using Actors.Organisations;

namespace Actors.Mail;

/// <summary>Builds an email from blocks, each of which yields both plain text and HTML.</summary>
/// <remarks>
/// All markup of emails is here, and every argument is plain text. The markup has tables, inline styles and resolved
/// colours, because many mail clients ignore style sheets.
/// </remarks>
public sealed class MailBuilder(OrganisationProfile organisation, Language language)
{
    private const string LogoId = "logo@actors";
    private const string ButtonStart = "<a class=\"button\" ";
    private const string FontFamily = "-apple-system,BlinkMacSystemFont,'Segoe UI',Roboto,Helvetica,Arial,sans-serif";

    /// <summary>Some mail clients do not pass the font on to a nested table.</summary>
    private const string TableAttributes =
        $"width=\"100%\" style=\"margin-bottom:12px;border-collapse:collapse;font-family:{FontFamily};font-size:14px\"";

    /// <summary>With more columns, a row's label takes a line of its own, so that the table fits a phone.</summary>
    private const int MaxColumnsBesideLabel = 2;

    private readonly List<string> _paragraphs = [];
    private readonly StringBuilder _html = new();
    private readonly List<MailAttachment> _images = [];
    private string? _banner;

    private ColourScheme Colours => organisation.Palette.Light;

    /// <summary>The side on which lines end. Mail clients lack logical properties.</summary>
    private string EndSide => language.IsRightToLeft ? "left" : "right";

    private string StartSide => language.IsRightToLeft ? "right" : "left";

    /// <summary>Returns an email's HTML with its inline images as data URLs, so that a browser can show it.</summary>
    public static string GetStandaloneHtml(OutgoingMail mail)
    {
        var html = mail.Html ?? "";
        foreach (var image in mail.Attachments.Where(attachment => attachment.ContentId is not null))
        {
            var url = $"data:{image.ContentType};base64,{Convert.ToBase64String(image.Content.Span)}";
            html = html.Replace($"src=\"cid:{image.ContentId}\"", $"src=\"{url}\"", StringComparison.Ordinal);
        }

        return html;
    }

    /// <summary>Sets the heading on the organisation's colour. The plain text has none.</summary>
    /// <param name="label">The words above the title, or an empty string.</param>
    /// <param name="facts">The lines below the title. Missing values are left out.</param>
    public MailBuilder SetBanner(string label, string title, params string?[] facts)
    {
        var lines = facts.Where(fact => !string.IsNullOrEmpty(fact)).Select(fact => EncodeValue(fact!));
        _banner = $"""
            <div>{Encode(label)}</div>
            <h1 lang="{organisation.DefaultLanguage.Code}"
            style="margin:2px 0 6px;font-size:26px;line-height:1.15;color:#ffffff">{EncodeValue(title)}</h1>
            <div>{string.Join("<br>\n", lines)}</div>
            """;
        return this;
    }

    /// <summary>
    /// Adds paragraphs that are separated by blank lines. A URL becomes a link only if it is alone on its line, so that
    /// a name or a file name inside a sentence cannot add one.
    /// </summary>
    /// <param name="writtenIn">The language in which staff wrote the text, or null for that of the email.</param>
    public MailBuilder AddText(string text, Language? writtenIn = null) =>
        Add(text.TrimEnd(), RenderParagraphs(text, writtenIn ?? language));

    /// <summary>Adds a paragraph to the plain text only, for a fact that the HTML has in its banner.</summary>
    public MailBuilder AddToPlainText(string text) => Add(text, html: "");

    /// <summary>Adds a bold paragraph.</summary>
    public MailBuilder AddNotice(string text) => Add(text, $"<p style=\"margin:0 0 12px\"><b>{Encode(text)}</b></p>");

    /// <summary>Adds a paragraph in a muted colour.</summary>
    public MailBuilder AddRemark(string text) =>
        Add(text, $"<p style=\"margin:16px 0 12px;color:{Colours.InkSoft}\">{Encode(text)}</p>");

    /// <summary>Adds small print, which can end with a link.</summary>
    public MailBuilder AddFootnote(string text, MailLink? link = null)
    {
        var html = link is null ? Encode(text) : $"{Encode(text)} {RenderLink(link)}";
        return Add(
            link is null ? text : $"{text}\n\n{FormatLink(link)}",
            $"<p style=\"font-size:13px;color:{Colours.InkSoft}\">{html}</p>"
        );
    }

    /// <param name="plainLabel">The label in the plain text, or null for that of the button.</param>
    public MailBuilder AddButton(MailLink link, string? plainLabel = null) =>
        Add(
            FormatLink(link with { Label = plainLabel ?? link.Label }),
            $"<p style=\"margin:20px 0\">{RenderButton(link)}</p>"
        );

    /// <summary>Adds a row of links. Without links, it adds nothing.</summary>
    /// <param name="isPrimary">Whether the first link is a button. An email should have only one.</param>
    public MailBuilder AddActions(IReadOnlyList<MailLink> links, bool isPrimary = true)
    {
        if (links.Count == 0)
        {
            return this;
        }

        var text = string.Join("\n\n", links.Select(FormatLink));
        if (!isPrimary)
        {
            return Add(text, $"<div style=\"line-height:1.8\">{string.Join(" · ", links.Select(RenderLink))}</div>");
        }

        var others = string.Join(" · ", links.Skip(1).Select(RenderLink));
        var html = $"""
            <div><span style="display:inline-block;margin-{EndSide}:16px">{RenderButton(links[0])}</span>
            <span style="display:inline-block;padding:10px 0">{others}</span></div>
            """;
        return Add(text, html);
    }

    /// <summary>Adds a heading with one line for each item.</summary>
    public MailBuilder AddList(string heading, IReadOnlyList<MailLink> items)
    {
        var lines = string.Join("<br>\n", items.Select(RenderLink));
        return Add(
            string.Join('\n', items.Select(FormatLink).Prepend(heading)),
            $"<p style=\"line-height:1.8\"><b>{Encode(heading)}</b><br>{lines}</p>"
        );
    }

    /// <summary>Adds large numbers, two in a row.</summary>
    public MailBuilder AddFigures(IReadOnlyList<MailFigure> figures, string? heading = null)
    {
        var rows = figures.Chunk(2).Select(pair => $"<tr>{string.Concat(pair.Select(RenderFigure))}</tr>\n");
        var title = heading is null ? "" : $"<p style=\"margin:24px 0 8px\"><b>{Encode(heading)}</b></p>";
        var lines = figures.Select(FormatFigure);
        return Add(
            string.Join('\n', heading is null ? lines : lines.Prepend(heading)),
            $"{title}<table role=\"presentation\" {TableAttributes}>\n{string.Concat(rows)}</table>"
        );

        string FormatFigure(MailFigure figure)
        {
            var value = $"{figure.Value} ({string.Join(", ", figure.Remarks)})";
            return language.L("{label}: {value}", figure.Label, value);
        }

        string RenderFigure(MailFigure figure) =>
            $"""
                <td width="50%" valign="top" style="padding:10px 12px;border:1px solid {Colours.Line}">
                <div style="font-size:13px;color:{Colours.InkSoft}">{Encode(figure.Label)}</div>
                <div style="font-size:26px;font-weight:600;line-height:1.25">{Encode(figure.Value)}</div>
                <div style="font-size:13px;color:{Colours.InkSoft}">{string.Join(
                    "<br>",
                    figure.Remarks.Select(Encode)
                )}</div></td>
                """;
    }

    /// <summary>Adds a table of numbers.</summary>
    /// <param name="total">A last row in bold, or null.</param>
    public MailBuilder AddTable(MailRow heading, IReadOnlyList<MailRow> rows, MailRow? total)
    {
        var isStacked = heading.Values.Length > MaxColumnsBesideLabel;
        var line = $"border-top:1px solid {Colours.Line}";
        var columns = heading.Values.Select(name =>
            $"<th scope=\"col\" align=\"{EndSide}\" style=\"padding:4px 0;font-size:{(isStacked ? 11 : 13)}px;"
            + $"font-weight:400;color:{Colours.InkSoft}\">{Encode(name)}</th>"
        );
        var html = $"""
            <p style="margin:24px 0 0"><b>{Encode(heading.Label)}</b></p>
            <table {TableAttributes}>
            <tr>{(isStacked ? "" : "<td width=\"42%\"></td>")}{string.Concat(columns)}</tr>
            {string.Concat(rows.Select(row => RenderRow(row, weight: 400)))}{(
                total is null ? "" : RenderRow(total, weight: 600)
            )}
            </table>
            """;
        var lines = (total is null ? rows : rows.Append(total)).Select(FormatRow);
        return Add(string.Join('\n', lines.Prepend(heading.Label)), html);

        string FormatRow(MailRow row)
        {
            var values = heading.Values.Zip(row.Values, (name, value) => language.L("{label}: {value}", name, value));
            return $"- {row.Label} – {string.Join(", ", values)}";
        }

        string RenderRow(MailRow row, int weight)
        {
            var cells = string.Concat(row.Values.Select(value => $"<td>{Encode(value)}</td>"));
            var label = $"align=\"{StartSide}\" style=\"font-weight:inherit;padding:6px 0";
            var start = $"<tr align=\"{EndSide}\" style=\"font-weight:{weight};";
            return isStacked
                ? $"{start}{line}\"><th colspan=\"{row.Values.Length}\" {label} 0\">{EncodeValue(row.Label)}</th></tr>"
                    + $"{start}font-size:13px;height:28px\">{cells}</tr>\n"
                : $"{start}{line}\"><th scope=\"row\" {label}\">{EncodeValue(row.Label)}</th>{cells}</tr>\n";
        }
    }

    /// <summary>Adds a card, and attaches its image.</summary>
    public MailBuilder AddCodeCard(MailCodeCard card)
    {
        var name = _images.Count == 0 ? "qr-code" : $"qr-code-{_images.Count + 1}";
        var image = new MailAttachment($"{name}.png", "image/png", card.Png) { ContentId = $"{name}@actors" };
        _images.Add(image);
        var facts = card.Facts.Select(fact =>
            $"""
                <p style="margin:10px 12px"><span style="font-size:13px;color:{Colours.InkSoft}">
                {Encode(fact.Label)}</span><br><b>{EncodeValue(fact.Value)}</b></p>
                """
        );
        var caption = Encode(card.Caption);
        var note = card.Note.Length == 0 ? "" : $"<p style=\"margin:10px 12px\">{Encode(card.Note)}</p>";

        // The two inline blocks stack on a phone without a media query, which some mail clients remove.
        var html = $"""
            <div style="margin:20px 0;padding:8px;border:1px solid {Colours.Line};border-radius:12px">
            <div style="display:inline-block;width:244px;max-width:100%;vertical-align:middle;text-align:center">
            <img src="cid:{image.ContentId}" alt="{Encode(card.Description)}" width="244" height="244"
            style="display:block;max-width:100%;height:auto;background:#ffffff">
            <div dir="ltr"
            style="padding-bottom:6px;font-family:Consolas,Menlo,monospace;letter-spacing:1px">{caption}</div>
            </div>
            <div style="display:inline-block;width:250px;max-width:100%;vertical-align:middle">
            {string.Concat(facts)}{note}
            </div>
            </div>
            """;
        return Add(card.Text, html);
    }

    /// <summary>Returns the email without its frame, which <see cref="MailLayout"/> adds.</summary>
    public OutgoingMail Build(string id, MailParty to, string subject) =>
        new(id, [to], subject, string.Join("\n\n", _paragraphs) + "\n")
        {
            Html = _html.ToString(),
            Banner = _banner,
            Language = language.Code,
            Attachments = [.. _images],
        };

    internal static bool IsFramed(OutgoingMail mail) =>
        mail.Html?.Contains("<html", StringComparison.OrdinalIgnoreCase) == true;

    /// <summary>Returns an email as a complete document, with the organisation's header and footer.</summary>
    internal OutgoingMail Frame(OutgoingMail mail, OrganisationLogo? logo, string imprint, MailLink[] links)
    {
        var attachments = logo is null
            ? mail.Attachments
            : mail.Attachments.Add(new MailAttachment("logo.png", "image/png", logo.Png) { ContentId = LogoId });
        var footer = $"{EncodeValue(imprint)}<br>{string.Join(" · ", links.Select(RenderLink))}";
        var bannerPadding = mail.Banner is null ? "4px" : "22px 24px";

        // The table has the language and direction, because webmail drops the html element.
        var html = $"""
            <!doctype html>
            <html lang="{language.Code}">
            <head>
            <meta charset="utf-8">
            <meta name="viewport" content="width=device-width, initial-scale=1">
            <meta name="color-scheme" content="only light">
            <title>{Encode(mail.Subject)}</title>
            </head>
            <body style="margin:0;padding:0 8px;background:{Colours.Ground}">
            <!--[if mso]><table role="presentation" width="580" align="center"><tr><td><![endif]-->
            <table role="presentation" width="100%" cellpadding="0" cellspacing="0"
            lang="{language.Code}" dir="{language.Direction}"
            style="max-width:580px;margin:0 auto;table-layout:fixed;font-family:{FontFamily};font-size:15px;
            line-height:1.45;color:{Colours.Ink};overflow-wrap:break-word">
            <tr><td style="padding:18px 24px 14px;font-weight:600">
            {RenderLogo(logo)}{EncodeValue(organisation.Name)}</td></tr>
            <tr><td style="padding:{bannerPadding};border-radius:16px 16px 0 0;color:#ffffff;
            background:{organisation.Palette.Deep}">{mail.Banner}</td></tr>
            <tr><td style="padding:22px 24px 12px;border-radius:0 0 16px 16px;background:{Colours.Paper}">
            {StyleLinks(mail.Html ?? RenderParagraphs(mail.Text, language))}
            </td></tr>
            <tr><td style="padding:16px 24px;font-size:13px;color:{Colours.InkSoft}">
            {StyleLinks(footer)}
            </td></tr>
            </table>
            <!--[if mso]></td></tr></table><![endif]-->
            </body>
            </html>
            """;
        var text = AddSignature(BidiText.IsolatePhoneNumbers(mail.Text), imprint, links);
        return mail with { Text = text, Html = html, Attachments = attachments };
    }

#pragma warning disable RS0030 // Emails are also written in silos, which have no Razor.
    private static string Encode(string text) => WebUtility.HtmlEncode(BidiText.IsolatePhoneNumbers(text));
#pragma warning restore RS0030

    private static string FormatLink(MailLink link) => link.Url.Length == 0 ? link.Label : $"{link.Label}\n{link.Url}";

    private static string RenderLink(MailLink link) =>
        link.Url.Length == 0 ? Encode(link.Label) : $"<a href=\"{Encode(link.Url)}\">{Encode(link.Label)}</a>";

    private static string RenderButton(MailLink link) =>
        $"{ButtonStart}href=\"{Encode(link.Url)}\">{Encode(link.Label)}</a>";

    private static string RenderParagraphs(string text, Language writtenIn)
    {
        var paragraphs = BidiText
            .IsolatePhoneNumbers(text, writtenIn.IsRightToLeft)
            .ReplaceLineEndings("\n")
            .Split("\n\n", StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries);
        return string.Concat(paragraphs.Select(paragraph => RenderParagraph(paragraph, writtenIn)));
    }

    private static string RenderParagraph(string paragraph, Language writtenIn)
    {
        var direction = BidiText.GetDirection(paragraph, writtenIn);
        var lines = string.Join("<br>", paragraph.Split('\n').Select(RenderInOwnDirection));
        return $"<p lang=\"{writtenIn.Code}\" dir=\"{direction}\" style=\"margin:0 0 12px\">{lines}</p>\n";

        // Staff often write a translation on the next line.
        string RenderInOwnDirection(string line)
        {
            var own = BidiText.GetDirection(line, writtenIn);
            return own == direction ? RenderLine(line) : $"<span dir=\"{own}\">{RenderLine(line)}</span>";
        }
    }

    private static string RenderLine(string line)
    {
        var isUrl =
            !line.Any(char.IsWhiteSpace)
            && Uri.TryCreate(line, UriKind.Absolute, out var url)
            && url.Scheme is "http" or "https";
        return isUrl ? $"<span dir=\"ltr\">{RenderLink(new(line, line))}</span>" : Encode(line);
    }

    /// <summary>Links get their style in the frame, so that those of an operator's template get it too.</summary>
    private string StyleLinks(string html)
    {
        var button =
            $"display:inline-block;padding:12px 20px;border-radius:10px;color:{Colours.OnAccent};"
            + $"background:{Colours.Accent};font-weight:600;text-decoration:none";
        return html.Replace("<a href=", $"<a style=\"color:{Colours.Accent}\" href=", StringComparison.Ordinal)
            .Replace(ButtonStart, $"<a style=\"{button}\" ", StringComparison.Ordinal);
    }

    private string RenderLogo(OrganisationLogo? logo)
    {
        if (logo is null)
        {
            return "";
        }

        // Outlook sizes an image by its attributes only.
        var scale = Math.Min((double)MailLayout.LogoHeight / logo.Height, (double)MailLayout.MaxLogoWidth / logo.Width);
        var size = $"width=\"{Math.Ceiling(logo.Width * scale)}\" height=\"{Math.Ceiling(logo.Height * scale)}\"";
        return $"<img src=\"cid:{LogoId}\" alt=\"\" {size} style=\"margin-{EndSide}:10px;vertical-align:middle\">";
    }

    private string AddSignature(string text, string imprint, MailLink[] links)
    {
        if (!organisation.IsNamed && links.Length == 0)
        {
            return text;
        }

        var lines = links.Select(link => $"{link.Label} <{link.Url}>\n");
        return $"{text.TrimEnd()}\n\n-- \n{imprint}\n{string.Concat(lines)}";
    }

    private string EncodeValue(string value) => Encode(language.Isolate(value));

    private MailBuilder Add(string text, string html)
    {
        _paragraphs.Add(text);
        _html.Append(html);
        return this;
    }
}
