namespace Actors.Api.Tallying.Mail;

/// <summary>The request to email an attendee's QR code again.</summary>
/// <param name="Email">A new address to save for the attendee, or null to use the current one.</param>
public sealed record ResendTicket(
    [property:
        StringLength(254),
        RegularExpression(ValidationPatterns.SingleLine, ErrorMessage = ValidationPatterns.ControlCharactersMessage)
    ]
        string? Email = null
);
