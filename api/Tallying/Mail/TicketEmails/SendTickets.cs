namespace Actors.Api.Tallying.Mail;

/// <summary>
/// The request to email tickets to a campaign's attendees. The subject and text can contain <c>{name}</c>,
/// <c>{first_name}</c>, <c>{last_name}</c>, <c>{company}</c>, <c>{ticket_type}</c>, <c>{event}</c>, <c>{date}</c>,
/// <c>{place}</c>, <c>{organisation}</c> and <c>{ticket_link}</c>. Any other placeholder is an error.
/// The ticket follows the text, and is
/// attached as a PDF.
/// </summary>
/// <param name="RetryFailed">Whether to resend emails that failed.</param>
/// <param name="Language">
/// The language of the rest of the email and of the PDF, such as <c>de</c>, or null for the installation's language.
/// </param>
/// <param name="SkipShopTickets">Whether to leave out the tickets that have a shop's barcode.</param>
public sealed record SendTickets(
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
    bool RetryFailed = false,
    [property: StringLength(20)] string? Language = null,
    bool SkipShopTickets = false
);
