using System.Net;

namespace Actors.Api.Tallying.Attendees;

/// <summary>Renders the page on which an attendee shows a ticket.</summary>
/// <remarks>
/// The page is one response that includes the QR code, so it works without scripts, and its service worker
/// (web/src/sw/ticket.ts) has only that response to keep or to remove.
/// </remarks>
internal sealed class TicketPage(OrganisationProvider organisations, WalletPass wallet, TimeProvider time)
{
    public string Render(IssuedTicket ticket, Language language)
    {
        var organisation = organisations.Current;
        var isValid = ticket.Status is TicketStatus.Valid;
        var body = isValid ? RenderQrCode(ticket, language) : RenderStatus(ticket, language);
        return $"""
            <!doctype html>
            <html lang="{language.Code}">
            <head>
            <meta charset="utf-8">
            <meta name="format-detection" content="telephone=no">
            <meta name="viewport" content="width=device-width, initial-scale=1">
            <meta name="robots" content="noindex">
            <meta name="theme-color" content="{organisation.Palette.Deep}">
            <title>{Encode($"{language.L("Your ticket")} · {ticket.EventName} · {organisation.Name}")}</title>
            <link rel="icon" href="/brand/icon-192.png">
            <link rel="apple-touch-icon" href="/brand/apple-touch-icon.png">
            <link rel="stylesheet" href="/_ticket/ticket.css">
            <link rel="stylesheet" href="/brand/theme.css">
            <script src="/_ticket/ticket.js" defer></script>
            </head>
            <body>
            <main>
            {RenderAttestation(ticket, language)}
            <article class="ticket">
            {RenderCover(ticket, organisation, language)}
            {(isValid ? RenderValidity(ticket, language) : "")}
            {(isValid ? RenderBalance(ticket, language) : "")}
            {body}
            </article>
            {(ticket.CanSignUpAgain ? RenderSignUpLink(ticket, language) : "")}
            {(isValid ? RenderActions(ticket, language) : RenderContact(organisation))}
            {(isValid ? RenderDescription(ticket.Description) : "")}
            {(ticket.CanBeCancelled ? RenderCancellation(ticket, language) : "")}
            </main>
            {RenderFooter(ticket, organisation, language)}
            </body>
            </html>
            """;
    }

    private static string Encode(string text) => WebUtility.HtmlEncode(text);

    /// <param name="name">The name of an icon that web/build/ticket-icons.ts lists.</param>
    private static string RenderIcon(string name) =>
        $"<svg class=\"icon\" aria-hidden=\"true\"><use href=\"/_ticket/icons.svg#{name}\"/></svg>";

    private static string WithLanguage(string url, Language language) => Encode($"{url}&language={language.Code}");

    private static string RenderCover(IssuedTicket ticket, OrganisationProfile organisation, Language language)
    {
        var logo = organisation.LogoVersion is null ? "" : "<img src=\"/brand/logo.png\" alt=\"\">";
        (string Icon, string Text)[] details =
        [
            ("calendar-days", ticket.FormatDates(language)),
            ("map-pin", ticket.Place),
        ];
        var lines = details
            .Where(detail => detail.Text.Length > 0)
            .Select(detail => $"<p class=\"detail\">{RenderIcon(detail.Icon)}<bdi>{Encode(detail.Text)}</bdi></p>");
        return $"""
            <header class="cover on-dark">
            <p class="organisation">{logo}<bdi>{Encode(organisation.Name)}</bdi></p>
            <h1><bdi>{Encode(ticket.EventName)}</bdi></h1>
            {string.Concat(lines)}
            </header>
            """;
    }

    /// <summary>It precedes the ticket, because after the event it is the reason to open the page.</summary>
    private static string RenderAttestation(IssuedTicket ticket, Language language)
    {
        var content = ticket.AttestationObstacle switch
        {
            AttestationObstacle.NotCheckedIn => Encode(
                language.L("There is no certificate of attendance, because no check-in is on record for this ticket.")
            ),
            AttestationObstacle.DayNotOver => Encode(
                language.L("Your certificate of attendance will be here tomorrow.")
            ),
            AttestationObstacle.Nameless => RenderButton(
                ticket.Links.Naming,
                language.L("Add your name to get your certificate")
            ),
            _ when ticket.Attestation is null => "",
            _ => RenderButton(ticket.Links.Attestation, language.L("Certificate of attendance")),
        };
        return content.Length == 0 ? "" : $"<p class=\"attestation\">{content}</p>";

        string RenderButton(string url, string label) =>
            $"""
                <a class="button primary" href="{WithLanguage(url, language)}">
                {RenderIcon("download")}{Encode(label)}</a>
                """;
    }

    private static string RenderQrCode(IssuedTicket ticket, Language language)
    {
        var notice = ticket.IsSample ? $"<p class=\"sample\">{Encode(IssuedTicket.GetSampleNotice(language))}</p>" : "";
        var swatch = ticket.TypeColour is { } colour
            ? "<svg class=\"swatch\" viewBox=\"0 0 12 12\" aria-hidden=\"true\">"
                + $"<rect width=\"12\" height=\"12\" rx=\"3\" fill=\"{Encode(colour)}\"/></svg>"
            : "";
        var facts =
            RenderFact(ticket.GetNameLabel(language), mark: "", ticket.Name.Full)
            + RenderFact(language.L("Ticket type"), swatch, ticket.TypeName);
        var stub = facts.Length == 0 ? "" : $"<dl class=\"stub\">{facts}</dl>";
        return $"""
            {notice}
            <figure>
            <img id="qr-code" src="{QrImage.ToDataUrl(ticket.QrText)}" alt="{Encode(language.L("Ticket QR code"))}"
            width="280" height="280">
            <figcaption translate="no">{Encode(ticket.Code)}</figcaption>
            </figure>
            {stub}
            """;
    }

    private static string RenderDescription(string text) =>
        text.Length == 0 ? "" : $"<p class=\"description\" dir=\"auto\">{Encode(text)}</p>";

    private static string RenderCancellation(IssuedTicket ticket, Language language) =>
        $"""
            <p class="note cancel"><a href="{WithLanguage(ticket.Links.Cancellation, language)}">
            {Encode(language.L("Can’t come? Cancel this ticket"))}</a></p>
            """;

    private static string RenderSignUpLink(IssuedTicket ticket, Language language) =>
        $"""
            <div class="actions">
            <a class="button" href="{Encode(SignUpLinks.GetPagePath(ticket.Links.Campaign))}?language={language.Code}">
            {Encode(language.L("Sign up again"))}</a></div>
            """;

    private static string RenderContact(OrganisationProfile organisation)
    {
        var email = organisation.ContactEmail is { } address ? $"<br>{Encode(address)}" : "";
        return $"<p class=\"note contact\">{Encode(MailLayout.FormatImprint(organisation))}{email}</p>";
    }

    private static string RenderFact(string label, string mark, string value) =>
        value.Length == 0
            ? ""
            : $"<div><dt>{Encode(label)}</dt><dd>{mark}<bdi translate=\"no\">{Encode(value)}</bdi></dd></div>";

    private static string RenderStatus(IssuedTicket ticket, Language language)
    {
        var (title, advice) = ticket.Status switch
        {
            TicketStatus.Blocked => (
                language.L("This ticket is blocked"),
                language.L("Contact the organiser before you come.")
            ),
            TicketStatus.Replaced => (
                language.L("This ticket has been replaced"),
                language.L("Use your new ticket. If you have not received it, contact the organiser.")
            ),
            TicketStatus.Transferred => (
                language.L("This ticket has been transferred"),
                language.L("If you think this is a mistake, contact the organiser.")
            ),
            TicketStatus.Revoked when ticket.IsSelfCancelled => (
                language.L("This ticket has been cancelled"),
                language.L("Thank you for freeing your place.")
            ),
            TicketStatus.Revoked => (
                language.L("This ticket has been cancelled"),
                language.L("If you think this is a mistake, contact the organiser.")
            ),
            _ => (
                language.L("This ticket is no longer available"),
                language.L("The personal data on it has been erased.")
            ),
        };
        return $"<div class=\"gone\">{RenderIcon("ticket-x")}<h2>{Encode(title)}</h2><p>{Encode(advice)}</p></div>";
    }

    private static string RenderFooter(IssuedTicket ticket, OrganisationProfile organisation, Language language)
    {
        var links = MailLayout
            .ListLinks(organisation, language, defaultPrivacyUrl: "/privacy")
            .Select(link => $"<a href=\"{Encode(link.Url)}\">{Encode(link.Label)}</a>");
        var languages = DefaultCodeMail
            .OfferedLanguages.Where(other => other != language)
            .Select(other =>
                $"<a href=\"{WithLanguage(ticket.Links.Page, other)}\" lang=\"{other.Code}\">{Encode(other.Name)}</a>"
            );
        return $"<footer><p>{string.Concat(links)}</p><p>{string.Concat(languages)}</p></footer>";
    }

    /// <summary>
    /// Renders the validity dates and their warnings. The QR code stays on the page in any case, because a check-out
    /// and a supervisor's override need it.
    /// </summary>
    private string RenderValidity(IssuedTicket ticket, Language language)
    {
        var description = ticket.DescribeValidity(language);
        if (description.Length == 0)
        {
            return "";
        }

        var always = new TimeWindow(DateTimeOffset.MinValue, DateTimeOffset.MaxValue);
        var warnings = ticket.Validity.GetSpan() is { } span
            ? RenderWarning("early", language.L("This ticket is not valid yet"), always with { Until = span.From })
                + RenderWarning("invalid", language.L("This ticket has expired"), always with { From = span.Until })
            : RenderWarning("invalid", language.L("This ticket is not valid"), always);
        return $"<div class=\"validity\">{warnings}<p>{Encode(description)}</p></div>";
    }

    /// <summary>Renders a card's balance with its time, because a saved copy of the page can be old.</summary>
    private string RenderBalance(IssuedTicket ticket, Language language)
    {
        if (ticket.EntriesLeft is not { } left)
        {
            return "";
        }

        var balance = language.N("{count} entry left", "{count} entries left", left);
        var now = new RuleSentences(ticket.Validity.Rules, language).FormatDateTime(time.GetUtcNow());
        var asOf = language.L("Balance on {time}", now);
        return $"<div class=\"validity balance\"><h2>{Encode(balance)}</h2><p>{Encode(asOf)}</p></div>";
    }

    /// <summary>Renders a warning that is visible during a period. The page's script keeps it up to date.</summary>
    private string RenderWarning(string style, string text, TimeWindow period)
    {
        var from = period.From.ToUnixTimeMilliseconds();
        var until = period.Until.ToUnixTimeMilliseconds();
        var hidden = period.Contains(time.GetUtcNow()) ? "" : " hidden";
        return string.Create(
            CultureInfo.InvariantCulture,
            $"<h2 class=\"{style}\" data-from=\"{from}\" data-until=\"{until}\"{hidden}>{Encode(text)}</h2>"
        );
    }

    private string RenderActions(IssuedTicket ticket, Language language)
    {
        var links = ticket.Links;
        var buttons = new StringBuilder();
        if (wallet.IsOffered)
        {
            AddButton("button primary", links.Wallet, "wallet", language.L("Add to wallet"));
        }

        if (!ticket.Times.Periods.IsEmpty)
        {
            AddButton("button", links.Calendar, "calendar-plus", language.L("Add to calendar"));
        }

        AddButton("button", links.Pdf, "download", language.L("Save PDF"));
        var saved = language.L("Saved on this device. This page also opens without a network.");
        return $"""
            <div class="actions">{buttons}</div>
            <p class="note">{Encode(language.L("Show this at the entrance. Screenshots work too."))}</p>
            <p class="note" id="saved" hidden>{Encode(saved)}</p>
            """;

        void AddButton(string style, string url, string icon, string label) =>
            buttons.Append(
                CultureInfo.InvariantCulture,
                $"<a class=\"{style}\" href=\"{WithLanguage(url, language)}\">{RenderIcon(icon)}{Encode(label)}</a>"
            );
    }
}
