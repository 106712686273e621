using Actors.Api.Branding;

namespace Actors.Api.Tallying.Mail;

/// <summary>Writes what all emails to attendees have in common: the organiser's words and the event's frame.</summary>
internal sealed class EventMail(
    MailLayout layout,
    OrganisationProvider organisations,
    BrandImages images,
    TimeProvider time
)
{
    private const int MaxListedSessions = 8;

    public Language GetLanguage(AttendeeMailTemplate template) =>
        organisations.Current.ChooseLanguage(template.Language);

    /// <summary>Returns the email's template, set to the recipient's language if that is known and offered.</summary>
    public AttendeeMailTemplate GetTemplate(RequestedMail requested)
    {
        var template = requested.Template;
        var organisation = organisations.Current;
        var written = template.Language ?? organisation.DefaultLanguage.Code;
        var chosen = organisation.ChooseLanguage(requested.Language, written).Code;
        return chosen == written ? template : template with { Language = chosen, WordingLanguage = written };
    }

    /// <summary>Returns an email with only the organiser's words. No ticket is attached.</summary>
    /// <exception cref="FormatException">The template has an unknown placeholder.</exception>
    public OutgoingMail CreateMessage(string id, AttendeeMailTemplate template, TicketBundle bundle)
    {
        var (subject, text) = Fill(template, bundle);
        var language = GetLanguage(template);
        var body = CreateBuilder(label: "", bundle, language).AddText(text, Languages.Find(template.WordingLanguage));
        if (bundle.Summarise(time.GetUtcNow()) is { SummarisedSessions.IsEmpty: false } summary)
        {
            // The plain text has no banner.
            body.AddToPlainText(summary.FormatDates(language));
        }

        return Frame(body.Build(id, bundle.Recipient, subject), bundle);
    }

    /// <summary>Returns the template's subject and text with their placeholders filled in.</summary>
    /// <exception cref="FormatException">The template has an unknown placeholder.</exception>
    public (string Subject, string Text) Fill(AttendeeMailTemplate template, TicketBundle bundle)
    {
        // A date inside the organiser's sentence is in the language of that sentence.
        var language = Languages.Find(template.WordingLanguage) ?? GetLanguage(template);
        var organisation = organisations.Current;
        var ticket = bundle.Summarise(time.GetUtcNow());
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
            bundle.FormatLinks(language)
        );
        return (subject, text);
    }

    /// <summary>Starts an email with the event's banner.</summary>
    /// <param name="label">The words above the event's name, or an empty string.</param>
    public MailBuilder CreateBuilder(string label, TicketBundle bundle, Language language)
    {
        var ticket = bundle.Summarise(time.GetUtcNow());
        var body = new MailBuilder(organisations.Current, language);
        var sessions = new SessionListTexts(language, ticket.SummarisedSessions, ticket.Event);
        if (ticket.SummarisedSessions.Length > MaxListedSessions || !sessions.SharesHours)
        {
            return body.SetBanner(label, ticket.EventName, ticket.FormatDates(language), ticket.Venue);
        }

        var hours = $"{sessions.Shared} ({language.Isolate(ticket.Event.TimeZone)})";
        return body.SetBanner(label, ticket.EventName, sessions.ListLines()[0], hours, ticket.Venue);
    }

    public OutgoingMail Frame(OutgoingMail mail, TicketBundle bundle) =>
        layout.Frame(mail with { DefaultPrivacyUrl = bundle.Tickets[0].Links.Privacy }, GetSmallLogo());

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
