namespace Actors.Api.Tallying;

/// <summary>The request to resend a code.</summary>
/// <param name="Email">A new address to save for the attendee, or null to use the current one.</param>
public sealed record ResendCode(
    [property: StringLength(254), RegularExpression(Patterns.Line, ErrorMessage = Patterns.LineMessage)]
        string? Email = null
);
