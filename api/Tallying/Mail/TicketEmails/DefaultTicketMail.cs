namespace Actors.Api.Tallying.Mail;

/// <summary>The wording of a campaign's ticket emails until staff write their own.</summary>
internal static class DefaultTicketMail
{
    public static string GetSubject(Language language) =>
        language.L("{event}: ticket for {name}", TicketPlaceholders.Event, TicketPlaceholders.Name);

    public static string GetText(Language language) =>
        language.L(
            "Hello {name},\n\nHere is your ticket for {event}. "
                + "Show the QR code at the entrance, on your phone or on paper.",
            TicketPlaceholders.Name,
            TicketPlaceholders.Event
        );

    public static AttendeeMailTemplate Create(string campaign, string site, Language language) =>
        new(campaign, GetSubject(language), GetText(language), site, language.Code);

    /// <summary>Puts a template into an attendee's language, as far as staff have not reworded it.</summary>
    public static AttendeeMailTemplate Translate(AttendeeMailTemplate template, Language language)
    {
        var hasDefaultSubject = Languages.All.Any(other => template.Subject == GetSubject(other));
        var hasDefaultText = Languages.All.Any(other => template.Text == GetText(other));
        return template with
        {
            Subject = hasDefaultSubject ? GetSubject(language) : template.Subject,
            Text = hasDefaultText ? GetText(language) : template.Text,
            Language = language.Code,
            WordingLanguage = hasDefaultSubject && hasDefaultText ? null : template.WordingLanguage,
        };
    }

    /// <summary>Adapts a template to an email with several tickets, as far as staff have not reworded it.</summary>
    public static AttendeeMailTemplate ToPlural(AttendeeMailTemplate template, Language language)
    {
        var subject = language.L("{event}: your tickets", TicketPlaceholders.Event);
        var text = language.L(
            "Hello,\n\nHere are your tickets for {event}. "
                + "Show each QR code at the entrance, on your phone or on paper.",
            TicketPlaceholders.Event
        );
        return template with
        {
            Subject = template.Subject == GetSubject(language) ? subject : template.Subject,
            Text = template.Text == GetText(language) ? text : template.Text,
        };
    }
}
