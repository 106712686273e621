namespace Actors.Api.Permits;

/// <summary>The request body for adding a term to a permit.</summary>
/// <param name="Starts">The first valid day.</param>
/// <param name="Ends">The last valid day. Required unless the permit's kind has a usual length or no end.</param>
/// <param name="Reason">Staff's note for the history. A repeated request keeps the first reason.</param>
public sealed record RenewPermitRequest(
    DateOnly Starts,
    DateOnly? Ends = null,
    [property:
        StringLength(HistoryEntry.MaxReasonLength),
        RegularExpression(ValidationPatterns.Multiline, ErrorMessage = ValidationPatterns.ControlCharactersMessage)
    ]
        string? Reason = null
);
