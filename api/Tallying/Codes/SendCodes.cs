namespace Actors.Api.Tallying;

/// <summary>
/// The request to email QR codes to a campaign's attendees. In the subject and text, <c>{name}</c> and <c>{nom}</c> are
/// replaced with the attendee's name. The short code and a link to the QR code are appended to the text, and the QR
/// code is attached.
/// </summary>
/// <param name="RetryFailed">Whether to resend emails that failed.</param>
public sealed record SendCodes(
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
    bool RetryFailed = false
);
