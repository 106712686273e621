namespace Actors.Api.Tallying.Mail;

/// <summary>The organiser's part of an email. See <see cref="SendTickets"/> for the placeholders.</summary>
/// <param name="Language">
/// The language of the rest of the email and of the PDF, such as <c>de</c>, or null for the installation's language.
/// </param>
public sealed record TicketMessage(
    [property:
        Required,
        StringLength(300),
        RegularExpression(ValidationPatterns.SingleLine, ErrorMessage = ValidationPatterns.ControlCharactersMessage)
    ]
        string Subject,
    [property:
        Required,
        StringLength(5_000),
        RegularExpression(ValidationPatterns.Multiline, ErrorMessage = ValidationPatterns.ControlCharactersMessage)
    ]
        string Text,
    [property: StringLength(20)] string? Language = null
)
{
    internal bool IsIncomplete => string.IsNullOrWhiteSpace(Subject) || string.IsNullOrWhiteSpace(Text);

    /// <summary>Checks the message, and returns it in the form in which it is stored.</summary>
    /// <param name="site">The base URL of links, or an empty string if there is none.</param>
    /// <param name="fieldPrefix">The path of the message in the request, for the names in errors.</param>
    /// <exception cref="ProblemException">The message cannot be sent.</exception>
    internal AttendeeMailTemplate ToTemplate(TicketContext context, string site, string fieldPrefix = "")
    {
        ProblemException.ThrowIfInvalid(this);
        var errors = new Dictionary<string, LocalizableText[]>();
        if (TicketPlaceholders.FindProblem(Subject, context.Rules.Event) is { } subjectProblem)
        {
            errors[$"{fieldPrefix}subject"] = [subjectProblem];
        }

        if (TicketPlaceholders.FindProblem(Text, context.Rules.Event) is { } textProblem)
        {
            errors[$"{fieldPrefix}text"] = [textProblem];
        }
        else if (site.Length == 0 && Text.Contains(TicketPlaceholders.Link, StringComparison.Ordinal))
        {
            errors[$"{fieldPrefix}text"] = [EventSites.NoPublicAddress.Title];
        }

        var language = Languages.Find(Language);
        if (Language is not null && language is null)
        {
            errors[$"{fieldPrefix}language"] = [TicketLanguages.Describe()];
        }

        if (errors.Count > 0)
        {
            throw new ProblemException(errors);
        }

        return new AttendeeMailTemplate(context.Campaign.Slug, Subject, Text, site, language?.Code);
    }
}
