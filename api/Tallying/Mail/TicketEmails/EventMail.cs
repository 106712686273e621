using Actors.Api.Branding;

namespace Actors.Api.Tallying.Mail;

/// <summary>Writes what all emails to attendees have in common: the organiser's words and the event's frame.</summary>
internal sealed class EventMail(MailLayout layout, OrganisationProvider organisations, BrandImages images)
{
    public Language GetLanguage(CodeMailTemplate template) =>
        Languages.Choose([template.Language, organisations.Current.DefaultLanguage.Code], IssuedTicket.LanguageArea);

    /// <summary>Returns an email with only the organiser's words. No ticket is attached.</summary>
    /// <exception cref="FormatException">The template has an unknown placeholder.</exception>
    public OutgoingMail CreateMessage(string id, CodeMailTemplate template, TicketBundle bundle) =>
        Frame(Fill(id, template, bundle), kind: "", bundle, GetLanguage(template));

    /// <summary>Returns a plain email with the template's subject and text.</summary>
    /// <exception cref="FormatException">The template has an unknown placeholder.</exception>
    public OutgoingMail Fill(string id, CodeMailTemplate template, TicketBundle bundle)
    {
        var language = GetLanguage(template);
        var organisation = organisations.Current;
        var ticket = bundle.Summarise();
        var address = bundle.Recipient.Address;
        var subject = TicketPlaceholders.Fill(template.Subject, ticket, address, organisation.Name, language);
        if (string.IsNullOrWhiteSpace(subject))
        {
            // A subject such as "{company}" is empty for an attendee who has none.
            subject = ticket.EventName;
        }

        var text = TicketPlaceholders.Fill(
            template.Text,
            ticket,
            address,
            organisation.Name,
            language,
            bundle.FormatLinks()
        );
        return new OutgoingMail(id, [bundle.Recipient], subject, text) { Language = language.Code };
    }

    /// <param name="kind">The words above the event's name, or an empty string.</param>
    public OutgoingMail Frame(OutgoingMail mail, string kind, TicketBundle bundle, Language language)
    {
        var ticket = bundle.Summarise();
        var banner = EventMailParts.RenderBanner(kind, ticket.EventName, ticket.FormatDates(language), ticket.Place);
        return layout.Frame(mail, banner, GetSmallLogo(), ticket.Links.Privacy);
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
