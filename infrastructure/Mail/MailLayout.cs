using System.Net;
using Actors.Organisations;

namespace Actors.Mail;

/// <summary>Frames emails with the organisation's logo, name, colour and legal links.</summary>
/// <remarks>
/// The layout is a table with inline styles and resolved colours, because many mail clients ignore style sheets. It is
/// applied when an email is sent, so that the queue does not hold a copy of the logo for each email.
/// </remarks>
public sealed class MailLayout(OrganisationProvider organisations)
{
    /// <summary>The height at which the logo is shown, in CSS pixels.</summary>
    public const int LogoHeight = 32;

    public const int MaxLogoWidth = 160;

    private const string LogoId = "logo@actors";
    private const string ButtonStart = "<a class=\"button\" ";
    private const string FontFamily = "-apple-system,BlinkMacSystemFont,'Segoe UI',Roboto,Helvetica,Arial,sans-serif";

    /// <summary>Returns the HTML of a link that the layout styles as a button.</summary>
    public static string CreateButton(string label, string url) =>
        $"{ButtonStart}href=\"{Encode(url)}\">{Encode(label)}</a>";

    /// <summary>
    /// Converts plain text to HTML paragraphs. A URL becomes a link only if it is alone on its line, so that a name or
    /// a file name inside a sentence cannot add one.
    /// </summary>
    public static string ConvertToHtml(string text)
    {
        var paragraphs = text.ReplaceLineEndings("\n")
            .Split("\n\n", StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries)
            .Select(paragraph => string.Join("<br>", paragraph.Split('\n').Select(ConvertLine)));
        return string.Concat(paragraphs.Select(html => $"<p dir=\"auto\" style=\"margin:0 0 12px\">{html}</p>\n"));
    }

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

    /// <summary>
    /// Frames an email whose HTML is a fragment or missing. A complete HTML document is left as it is: it is already
    /// framed, or it comes from an operator's own template.
    /// </summary>
    public OutgoingMail Apply(OutgoingMail mail) =>
        mail.Html?.Contains("<html", StringComparison.OrdinalIgnoreCase) == true
            ? mail
            : Frame(mail, mail.Banner, organisations.Logo, mail.DefaultPrivacyUrl);

    /// <summary>Frames an email whose HTML is a fragment or missing.</summary>
    /// <param name="banner">HTML to show in white on the organisation's colour above the content, or null.</param>
    /// <param name="logo">The logo to embed, or null to show only the name.</param>
    /// <param name="defaultPrivacyUrl">The privacy link if the organisation has set none.</param>
    public OutgoingMail Frame(
        OutgoingMail mail,
        string? banner,
        OrganisationLogo? logo,
        string? defaultPrivacyUrl = null
    )
    {
        var organisation = organisations.Current;
        var language = Languages.Find(mail.Language) ?? organisation.DefaultLanguage;
        var links = ListLinks(organisation, language, defaultPrivacyUrl);
        var attachments = logo is null
            ? mail.Attachments
            : mail.Attachments.Add(new MailAttachment("logo.png", "image/png", logo.Png) { ContentId = LogoId });
        var palette = organisation.Palette;
        var colours = palette.Light;
        var bannerPadding = banner is null ? "4px" : "22px 24px";
        var html = $"""
            <!doctype html>
            <html lang="{language.Code}">
            <head>
            <meta charset="utf-8">
            <meta name="viewport" content="width=device-width, initial-scale=1">
            <meta name="color-scheme" content="only light">
            <title>{Encode(mail.Subject)}</title>
            </head>
            <body style="margin:0;padding:0 8px;background:{colours.Ground}">
            <!--[if mso]><table role="presentation" width="580" align="center"><tr><td><![endif]-->
            <table role="presentation" width="100%" cellpadding="0" cellspacing="0"
            style="max-width:580px;margin:0 auto;table-layout:fixed;font-family:{FontFamily};font-size:15px;
            line-height:1.45;color:{colours.Ink};overflow-wrap:break-word">
            <tr><td style="padding:18px 24px 14px;font-weight:600">
            {RenderLogo(logo)}{Encode(organisation.Name)}</td></tr>
            <tr><td style="padding:{bannerPadding};border-radius:16px 16px 0 0;color:#ffffff;
            background:{palette.Deep}">{banner}</td></tr>
            <tr><td style="padding:22px 24px 12px;border-radius:0 0 16px 16px;background:{colours.Paper}">
            {StyleLinks(mail.Html ?? ConvertToHtml(mail.Text), colours)}
            </td></tr>
            <tr><td style="padding:16px 24px;font-size:13px;color:{colours.InkSoft}">
            {StyleLinks(RenderFooter(organisation, links), colours)}
            </td></tr>
            </table>
            <!--[if mso]></td></tr></table><![endif]-->
            </body>
            </html>
            """;
        return mail with
        {
            Text = AddSignature(mail.Text, organisation, links),
            Html = html,
            Attachments = attachments,
        };
    }

    /// <summary>Returns the legal and contact links that the organisation has set.</summary>
    /// <param name="defaultPrivacyUrl">The privacy link if the organisation has set none.</param>
    public static IReadOnlyList<(string Label, string Url)> ListLinks(
        OrganisationProfile organisation,
        Language language,
        string? defaultPrivacyUrl
    )
    {
        (string Label, string? Url)[] links =
        [
            (language.L("Legal notice"), organisation.LegalNoticeUrl?.AbsoluteUri),
            (language.L("Privacy"), organisation.PrivacyUrl?.AbsoluteUri ?? defaultPrivacyUrl),
            (language.L("Accessibility"), organisation.AccessibilityUrl?.AbsoluteUri),
            (language.L("Contact"), organisation.ContactLink),
        ];
        return [.. links.Where(link => link.Url is not null).Select(link => (link.Label, link.Url!))];
    }

    /// <summary>Returns the organisation's name, address and phone number on one line.</summary>
    public static string FormatImprint(OrganisationProfile organisation)
    {
        string?[] parts = [organisation.Name, organisation.Address, organisation.Phone];
        return string.Join(" · ", parts.Where(part => !string.IsNullOrEmpty(part)));
    }

    private static string Encode(string text) => WebUtility.HtmlEncode(text);

    private static string ConvertLine(string line)
    {
        var isUrl =
            !line.Any(char.IsWhiteSpace)
            && Uri.TryCreate(line, UriKind.Absolute, out var url)
            && url.Scheme is "http" or "https";
        return isUrl ? $"<a href=\"{Encode(line)}\">{Encode(line)}</a>" : Encode(line);
    }

    private static string StyleLinks(string html, ColourScheme colours)
    {
        var button =
            $"display:inline-block;padding:12px 20px;border-radius:10px;color:{colours.OnAccent};"
            + $"background:{colours.Accent};font-weight:600;text-decoration:none";
        return html.Replace("<a href=", $"<a style=\"color:{colours.Accent}\" href=", StringComparison.Ordinal)
            .Replace(ButtonStart, $"<a style=\"{button}\" ", StringComparison.Ordinal);
    }

    private static string RenderLogo(OrganisationLogo? logo)
    {
        if (logo is null)
        {
            return "";
        }

        // Outlook sizes an image by its attributes only.
        var scale = Math.Min((double)LogoHeight / logo.Height, (double)MaxLogoWidth / logo.Width);
        var size = $"width=\"{Math.Ceiling(logo.Width * scale)}\" height=\"{Math.Ceiling(logo.Height * scale)}\"";
        return $"<img src=\"cid:{LogoId}\" alt=\"\" {size} style=\"margin-right:10px;vertical-align:middle\">";
    }

    private static string RenderFooter(
        OrganisationProfile organisation,
        IReadOnlyList<(string Label, string Url)> links
    )
    {
        var anchors = links.Select(link => $"<a href=\"{Encode(link.Url)}\">{Encode(link.Label)}</a>");
        return $"{Encode(FormatImprint(organisation))}<br>{string.Join(" · ", anchors)}";
    }

    private static string AddSignature(
        string text,
        OrganisationProfile organisation,
        IReadOnlyList<(string Label, string Url)> links
    )
    {
        if (!organisation.IsNamed && links.Count == 0)
        {
            return text;
        }

        var lines = links.Select(link => $"{link.Label} <{link.Url}>\n");
        return $"{text.TrimEnd()}\n\n-- \n{FormatImprint(organisation)}\n{string.Concat(lines)}";
    }
}
