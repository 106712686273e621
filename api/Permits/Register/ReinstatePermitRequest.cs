namespace Actors.Api.Permits;

/// <summary>The optional request body for reinstating a permit.</summary>
/// <param name="Reason">Staff's note for the history.</param>
public sealed record ReinstatePermitRequest(
    [property:
        StringLength(HistoryEntry.MaxReasonLength),
        RegularExpression(ValidationPatterns.Multiline, ErrorMessage = ValidationPatterns.ControlCharactersMessage)
    ]
        string? Reason = null
);
